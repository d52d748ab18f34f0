/** Asks somebody to pay for something. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { publishInitiated } from "./facts.ts";
import { lookAt } from "./look.ts";
import { type Charge, holdOf, newPayment, type PaymentDoc } from "./model.ts";
import { PAYMENTS } from "./repository.ts";

/**
 * Runs in the caller's transaction. A subject that has a pending payment, or is paid, keeps that payment.
 * @returns the new or existing payment
 */
export async function startPayment(
  tx: Tx<"billing">,
  charge: Charge,
): Promise<PaymentDoc> {
  const payments = tx.collection<PaymentDoc>(PAYMENTS);
  const running = await payments.findOne({ holds: holdOf(charge.subject) });
  if (running) return running;
  const payment = newPayment(newId(), charge, tx.cause.correlationId ?? null, tx.now);
  await payments.insertOne(payment);
  publishInitiated(tx, payment);
  if (payment.expiresAt) await tx.reschedule(lookAt(payment, payment.expiresAt));
  return payment;
}
