/**
 * A migration that copies from the ledger what service providers owe for paid bills whose jobs were then cancelled. Such
 * a bill has the amount 0, and is open if a manager has marked it as unpaid, which reversed nothing.
 */
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { payable } from "../books/ledger/accounts.ts";
import { postings } from "../books/ledger/postings.ts";
import { sumAmounts } from "../documents/bank-files/parsed-statement.ts";
import { jobBills } from "../sources/job-bills/repository.ts";
import { inTransaction } from "./migration-transaction.ts";

export const noteOverpaidBills: Migration = (db, logger) =>
  upgradeDocuments(
    jobBills(db).find({ amount: 0, status: { $in: ["paid", "open"] } }, WITHOUT_DEADLINE),
    async (bills) => {
      for (const { _id, quoteId, providerId } of bills)
        await inTransaction(db, async (tx) => {
          const overpaid = sumAmounts(
            await postings(tx)
              .find({ "subject.id": quoteId, account: payable(providerId) })
              .toArray(),
          );
          if (overpaid > 0)
            await jobBills(tx).updateOne({ _id }, { $set: { status: "paid", overpaid } });
        });
    },
    logger,
  );
