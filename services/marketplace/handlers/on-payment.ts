/**
 * Handlers that update a job when its payment starts, succeeds, fails, is disputed or is refunded. Payments for
 * anything but a quote are ignored.
 */

import type { HandlersOf } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { save } from "#shared/mongo/save";
import { REASONS } from "#shared/reasons";
import { saveJobTransition } from "../jobs/change.ts";
import { bookPaidJob, cancel } from "../jobs/decisions.ts";
import { publishRefused } from "../jobs/events.ts";
import { isTooLateToBook, type JobDoc } from "../jobs/model.ts";
import { isAwaitingPayment } from "../jobs/payment.ts";
import { findObjection } from "../providers/objections.ts";
import { jobs, type MarketTx, providers, quotes } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";

type SucceededPayment = PayloadOf<"payment.succeeded">;

const isForQuote = ({ subject }: Pick<SucceededPayment, "subject">): boolean =>
  subject.type === "quote";

/** Finds the job that is waiting for this payment, or returns null. A quote has at most one unpaid job at a time. */
async function findJobAwaitingPayment(
  tx: MarketTx,
  { subject, paymentId }: Pick<SucceededPayment, "subject" | "paymentId">,
) {
  const job = await jobs(tx).findOne({ quoteId: subject.id, status: "payment_pending" });
  const quote = job && (await quotes(tx).findOne({ _id: subject.id }));
  return quote && isAwaitingPayment(quote, job, paymentId) ? job : null;
}

/**
 * Returns whether a payment event belongs to an earlier, cancelled job of the same quote. This happens if the customer
 * accepts the offer again while events of the first payment are still on their way. Each payment expires at the payment
 * deadline (`payBefore`) of the job that it is for, so a different `expiresAt` means another job.
 */
const isFromEarlierAttempt = (
  job: JobDoc,
  { expiresAt }: { expiresAt?: string | null },
): boolean =>
  job.paymentId === null && !!expiresAt && expiresAt !== job.payBefore?.toISOString();

/** Returns the reason why a job can't be booked although it was paid in time, or undefined if the job can be booked. */
async function findRefusalReason(tx: MarketTx, job: JobDoc): Promise<string | undefined> {
  const provider = await providers(tx).findOne({ _id: job.providerId });
  if (provider?.status !== "verified" || findObjection(provider, job.buildingId))
    return REASONS.providerUnavailable;
  // An outage or a paused consumer can delay the payment's event until after the work should have begun.
  return isTooLateToBook(job, tx.now) ? REASONS.notConfirmedInTime : undefined;
}

/**
 * Publishes `job.refused` for a payment that matches no waiting job, so that the billing service refunds it. If the
 * quote is already booked, the event's reason says that it has been paid before. In all other cases, the reason says
 * that the payment came too late.
 */
async function refuseUnexpectedPayment(
  tx: MarketTx,
  payment: SucceededPayment,
): Promise<void> {
  const quote = await quotes(tx).findOne({ _id: payment.subject.id });
  const reason = quote?.booked ? REASONS.paidAlready : REASONS.paidTooLate;
  publishRefused(
    tx,
    payment,
    reason,
    quote?.releasedPaymentIds?.includes(payment.paymentId),
  );
}

export const onPayment = {
  "payment.initiated": {
    when: isForQuote,
    handle: async ({ payload }, tx) => {
      const job = await findJobAwaitingPayment(tx, payload);
      if (!job || job.paymentId !== null || isFromEarlierAttempt(job, payload)) return;
      await save(tx, jobs, job, { paymentId: payload.paymentId });
    },
  },
  "payment.succeeded": {
    when: isForQuote,
    handle: async ({ payload }, tx) => {
      const job = await findJobAwaitingPayment(tx, payload);
      if (!job || job.amount !== payload.amount || job.currency !== payload.currency)
        return refuseUnexpectedPayment(tx, payload);
      const reason = await findRefusalReason(tx, job);
      if (reason) {
        await saveJobTransition(
          tx,
          job,
          cancel(job, "provider", reason, tx.now),
          SYSTEM_ACTOR_ID,
        );
        return publishRefused(tx, payload, reason);
      }
      await saveJobTransition(
        tx,
        job,
        bookPaidJob(job, payload.paymentId, tx.now),
        SYSTEM_ACTOR_ID,
      );
      const quote = await quotes(tx).findOne({ _id: job.quoteId });
      if (quote)
        await save(tx, quotes, quote, {
          booked: true,
          forBuilding: job.forBuilding === true,
        });
    },
  },
  "payment.failed": {
    when: isForQuote,
    handle: async ({ payload }, tx) => {
      const job = await findJobAwaitingPayment(tx, payload);
      if (job && !isFromEarlierAttempt(job, payload))
        await saveJobTransition(
          tx,
          job,
          cancel(job, "customer", payload.reason, tx.now),
          SYSTEM_ACTOR_ID,
        );
    },
  },
  "payment.disputed": {
    when: isForQuote,
    handle: async ({ payload }, tx) => {
      const { subject, paymentId, status: chargeback } = payload;
      const job = await jobs(tx).findOne({ quoteId: subject.id, paymentId });
      if (job) await save(tx, jobs, job, { chargeback });
    },
  },
  "refund.issued": {
    when: isForQuote,
    handle: async ({ payload }, tx) => {
      const { subject, paymentId, amount } = payload;
      const job = await jobs(tx).findOne({ quoteId: subject.id, paymentId });
      if (!job) return;
      const refundedAmount = job.refundedAmount + amount;
      await save(tx, jobs, job, { refundedAmount });
    },
  },
} satisfies HandlersOf<"marketplace">;
