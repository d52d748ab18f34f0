import { NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { payable, unallocated, writtenOff } from "../../../books/ledger/accounts.ts";
import { credit, debit, postEntry } from "../../../books/ledger/postings.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { providerTransfers } from "../../connected-accounts/repository.ts";
import { jobBills } from "../../job-bills/repository.ts";
import { DebtTooLowError, PayoutPendingError } from "../../payouts/errors.ts";
import { earnings } from "../../payouts/repository.ts";
import { loadProviderDebts } from "../provider-debts.ts";

/**
 * Records a provider's debt as repaid or written off. A repayment is debited to `unallocated` and not to `bank`, because
 * a bank statement books the provider's transfer there, whether it is imported before or after this entry.
 */
export const clearProviderDebt = implement(
  "billing.clearProviderDebt",
  ({ params: { id: _id, outcome, amount: givenAmount }, actor, store }) =>
    store.inTransaction(async (tx) => {
      const [debt] = await loadProviderDebts(tx, { _id });
      if (!debt || !isManagerOf(actor, debt.buildingId))
        throw new NotFoundError("The debt");
      const { buildingId, providerId, quoteId, currency, title, overpaid = 0 } = debt;
      const amount = givenAmount ?? overpaid;
      if (amount > overpaid) throw new DebtTooLowError(overpaid);
      if (
        await providerTransfers(tx).findOne({ buildingId, status: "pending", jobId: _id })
      )
        throw new PayoutPendingError();
      const $set = { overpaid: overpaid - amount, updatedAt: tx.now };
      await earnings(tx).updateOne({ _id }, { $set });
      await jobBills(tx).updateOne({ _id }, { $set, $inc: { version: 1 } });
      const account = (outcome === "repaid" ? unallocated : writtenOff)(buildingId);
      await postEntry(tx, {
        cause: `job.${outcome}/${newId()}`,
        lines: [debit(account, amount), credit(payable(providerId), amount)],
        subject: { type: "quote", id: quoteId },
        currency,
        buildingId,
        caption: { text: title },
      });
      publishCorrection(tx, `provider_debt_${outcome}`, debt, { amount, currency });
      return { overpaid: $set.overpaid, currency };
    }),
);
