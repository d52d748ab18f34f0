/** Creates the payment for a booking, quote or invoice. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { endAsUnpaid } from "./decisions.ts";
import { AmountTooSmallError } from "./errors.ts";
import { publishFailed, publishInitiated } from "./events.ts";
import { findUnmetMinimum } from "./minimum.ts";
import { type Charge, newPayment, type PaymentDoc, toSubjectKey } from "./model.ts";
import { buildPollJob } from "./poll-job.ts";
import { payments } from "./repository.ts";

/**
 * Creates a payment in the caller's transaction. If the booking, quote or invoice already has an active payment, that
 * payment is returned instead.
 * If the amount is below the payment provider's minimum, the payment for a booking or quote is cancelled immediately,
 * which frees the reserved time.
 * @throws AmountTooSmallError if the amount for an invoice is below the minimum
 */
export async function startPayment(
  tx: Tx<"billing">,
  charge: Charge,
): Promise<PaymentDoc> {
  const activePayment = await payments(tx).findOne({
    holds: toSubjectKey(charge.subject),
  });
  if (activePayment) return activePayment;
  const payment = newPayment(newId(), charge, tx.cause.correlationId ?? null, tx.now);
  const minimum = findUnmetMinimum(charge);
  if (minimum) return rejectPayment(tx, payment, new AmountTooSmallError(minimum));
  await payments(tx).insertOne(payment);
  publishInitiated(tx, payment);
  if (payment.expiresAt) await tx.reschedule(buildPollJob(payment, payment.expiresAt));
  return payment;
}

async function rejectPayment(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  error: Error,
): Promise<PaymentDoc> {
  if (payment.subject.type === "invoice") throw error;
  const failure = { code: "cancelled" as const, reason: error.message };
  const { holds: _, ...cancelledPayment } = endAsUnpaid(
    { ...payment, version: 2 },
    failure.code,
    failure.reason,
  );
  await payments(tx).insertOne(cancelledPayment);
  publishInitiated(tx, payment);
  publishFailed(tx, cancelledPayment, failure);
  return cancelledPayment;
}
