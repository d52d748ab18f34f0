import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { viewPayment, viewRefund } from "../../card-payments/model.ts";
import { payments, refunds } from "../../card-payments/repository.ts";
import { viewConnectedAccount } from "../../connected-accounts/model.ts";
import { connectedAccounts } from "../../connected-accounts/repository.ts";
import { buildOwnInvoicesFilter, invoices } from "../../invoices/repository.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { viewAccounts } from "../../payers/balances.ts";
import { loadOwnTransfers } from "../../payers/own-transfers.ts";
import { accounts as payerAccounts } from "../../payers/repository.ts";
import { viewEarning } from "../../payouts/model.ts";
import { earnings, payoutAccounts } from "../../payouts/repository.ts";

export const exportPerson = implement(
  "billing.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const options = { sort: { _id: 1 } } as const;
    const userPayments = await payments(db).find({ payerId: userId }, options).toArray();
    const ids = userPayments.map(({ _id }) => _id);
    const userRefunds = await refunds(db)
      .find({ paymentId: { $in: ids } }, options)
      .toArray();
    const userInvoices = await invoices(db)
      .find(buildOwnInvoicesFilter(userId), options)
      .toArray();
    const userEarnings = await earnings(db)
      .find({ providerUserId: userId }, options)
      .toArray();
    const payoutAccount = await payoutAccounts(db).findOne(
      { _id: userId },
      { projection: { _id: 0, holder: 1, iban: 1 } },
    );
    const ownConnectedAccounts = await connectedAccounts(db)
      .find({ _id: userId })
      .toArray();
    const [transfers, accounts] = await readSnapshot(db, async (db) => {
      const docs = await payerAccounts(db).find({ payerId: userId }, options).toArray();
      const own = await loadOwnTransfers(db, docs);
      return [own.transfers, await viewAccounts({ db }, own.accounts)] as const;
    });
    const rejectedAccounts = await payerAccounts(db)
      .find({ rejectedIds: userId })
      .toArray();
    return {
      payments: userPayments.map(viewPayment),
      refunds: userRefunds.map(viewRefund),
      invoices: userInvoices.map(viewInvoice),
      accounts,
      transfers,
      rejectedLinks: rejectedAccounts.map(({ _id, buildingId }) => ({
        buildingId,
        accountId: _id,
      })),
      payouts: [
        ...(payoutAccount ? [payoutAccount] : []),
        ...ownConnectedAccounts.map(viewConnectedAccount),
        ...userEarnings.map(viewEarning),
      ],
    };
  },
);
