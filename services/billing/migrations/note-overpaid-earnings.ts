/** A migration that copies from the ledger to the earnings what service providers owe after refunds that followed a payout. */
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { payable } from "../books/ledger/accounts.ts";
import { postings } from "../books/ledger/postings.ts";
import { payments } from "../documents/card-payments/repository.ts";
import { earnings } from "../sources/payouts/repository.ts";
import { inTransaction } from "./migration-transaction.ts";

export const noteOverpaidEarnings: Migration = (db, logger) =>
  upgradeDocuments(
    payments(db).find(
      { "subject.type": "quote", refundedAmount: { $gt: 0 } },
      { projection: { _id: 1 }, ...WITHOUT_DEADLINE },
    ),
    async (batch) => {
      const paidEarnings = await earnings(db)
        .find({
          paymentId: { $in: batch.map(({ _id }) => _id) },
          status: { $in: ["paid_out", "returned"] },
        })
        .toArray();
      for (const { _id, quoteId, providerId } of paidEarnings)
        await inTransaction(db, async (tx) => {
          const lines = await postings(tx)
            .find({ "subject.id": quoteId, account: payable(providerId) })
            .toArray();
          const overpaid = lines.reduce((sum, { amount }) => sum + amount, 0);
          if (overpaid > 0) await earnings(tx).updateOne({ _id }, { $set: { overpaid } });
        });
    },
    logger,
  );
