import { implement } from "#shared/domain/implement";
import { findUse } from "../jobs/payment.ts";
import { jobs, quotes } from "../repository.ts";

/** In a transaction, because a payment changes the quote and its job together. */
export const listPaymentUses = implement(
  "marketplace.listPaymentUses",
  ({ params: { payments, release }, store }) =>
    store.inTransaction(async (tx) => {
      const quoteIds = payments.map(({ subjectId }) => subjectId);
      const found = await quotes(tx)
        .find({ _id: { $in: quoteIds } })
        .toArray();
      const jobIds = found.flatMap(({ jobId }) => jobId ?? []);
      const current = await jobs(tx)
        .find({ _id: { $in: jobIds } })
        .toArray();
      const quoteById = new Map(found.map((quote) => [quote._id, quote]));
      const jobByQuote = new Map(current.map((job) => [job.quoteId, job]));
      const uses = [];
      for (const { paymentId, subjectId: _id } of payments) {
        const use = findUse(quoteById.get(_id), jobByQuote.get(_id), paymentId, tx.now);
        if (release && use.bought === "no")
          await quotes(tx).updateOne(
            { _id },
            { $addToSet: { releasedPaymentIds: paymentId } },
          );
        uses.push(use);
      }
      return { uses };
    }),
);
