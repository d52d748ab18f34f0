import { implement } from "#shared/domain/implement";
import { describePaymentUse } from "../jobs/payment.ts";
import { jobs, quotes } from "../repository.ts";

/**
 * Tells the billing service whether each payment has booked a job. Quotes and jobs are read in one transaction, because
 * a payment changes both together.
 */
export const listPaymentUses = implement(
  "marketplace.listPaymentUses",
  ({ params: { payments, release: releaseUnused }, store }) =>
    store.inTransaction(async (tx) => {
      const quoteIds = payments.map(({ subjectId }) => subjectId);
      const paidQuotes = await quotes(tx)
        .find({ _id: { $in: quoteIds } })
        .toArray();
      const jobIds = paidQuotes.flatMap(({ jobId }) => jobId ?? []);
      const currentJobs = await jobs(tx)
        .find({ _id: { $in: jobIds } })
        .toArray();
      const quoteById = new Map(paidQuotes.map((quote) => [quote._id, quote]));
      const jobByQuote = new Map(currentJobs.map((job) => [job.quoteId, job]));
      const paymentUses = [];
      for (const { paymentId, subjectId: _id } of payments) {
        const paymentUse = describePaymentUse(
          quoteById.get(_id),
          jobByQuote.get(_id),
          paymentId,
          tx.now,
        );
        if (releaseUnused && paymentUse.bought === "no")
          await quotes(tx).updateOne(
            { _id },
            { $addToSet: { releasedPaymentIds: paymentId } },
          );
        paymentUses.push(paymentUse);
      }
      return { uses: paymentUses };
    }),
);
