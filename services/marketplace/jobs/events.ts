/** Functions that build the events of marketplace jobs and add them to the transaction's outbox. */

import { DAY_MS, later } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";
import { aggregateOf } from "#shared/fields";
import type { MarketTx } from "../repository.ts";
import { AUTO_COMPLETE_DAYS, type JobDoc } from "./model.ts";

const buildJobFields = (job: JobDoc) => ({
  jobId: job._id,
  quoteId: job.quoteId,
  title: job.title,
  providerId: job.providerId,
  providerUserId: job.providerUserId,
  customerId: job.customerId,
  ...(job.forBuilding && { forBuilding: true }),
  buildingId: job.buildingId,
  ticketId: job.ticketId,
});

/**
 * Publishes `job.status_changed`. It adds `job.booked` if the job has just been booked with a payment, and
 * `job.price_reduced` if its dispute has been decided in part.
 */
export function publishJobTransition(
  tx: MarketTx,
  before: JobDoc,
  after: JobDoc,
  actorId: string,
): void {
  const { amount, currency, commission, refundAmount, paymentId, reason, version } =
    after;
  const [from, to] = [after.from.toISOString(), after.to.toISOString()];
  const priceFields = { amount, currency, commission };
  const statusChange = { from: before.status, to: after.status, reason, actorId };
  const payload = {
    ...buildJobFields(after),
    startsAt: from,
    endsAt: to,
    ...statusChange,
    ...priceFields,
    refundAmount,
    paymentId,
    ...(after.onAccount && { onAccount: true }),
    version,
    ...(after.status === "delivered" && {
      acceptBy: later(after.stepAt, AUTO_COMPLETE_DAYS * DAY_MS).toISOString(),
    }),
  };
  tx.publish("job.status_changed", payload, aggregateOf(after));
  if (after.status === "completed" && refundAmount)
    tx.publish("job.price_reduced", payload, aggregateOf(after));
  if (after.status !== "booked" || paymentId === null) return;
  tx.publish(
    "job.booked",
    { ...buildJobFields(after), from, to, ...priceFields, paymentId, version },
    aggregateOf(after),
  );
}

/** Publishes `job.move_proposed` if the job has a pending proposal for a new time, and otherwise `job.moved`. */
export function publishMove(tx: MarketTx, job: JobDoc, actorId: string): void {
  const { proposal, version } = job;
  const { from, to } = proposal ?? job;
  const time = { startsAt: from.toISOString(), endsAt: to.toISOString() };
  tx.publish(
    proposal ? "job.move_proposed" : "job.moved",
    { ...buildJobFields(job), ...time, actorId, version },
    aggregateOf(job),
  );
}

/** Publishes `job.refused` for a payment that can't book a job, so that the billing service refunds the payment. */
export function publishRefused(
  tx: MarketTx,
  payment: PayloadOf<"payment.succeeded">,
  reason: string,
  isReleased = false,
): void {
  const {
    paymentId,
    subject,
    payerId: customerId,
    buildingId,
    amount,
    currency,
  } = payment;
  const payload = {
    quoteId: subject.id,
    paymentId,
    customerId,
    buildingId,
    amount,
    currency,
    reason,
    ...(isReleased && { isReleased }),
  };
  tx.publish("job.refused", payload, { aggregateId: subject.id });
}
