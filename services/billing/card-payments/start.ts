/** Asks somebody to pay for something. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { ended } from "./decisions.ts";
import { AmountTooSmallError } from "./errors.ts";
import { publishFailed, publishInitiated } from "./events.ts";
import { lookAt } from "./look.ts";
import { missedMinimum } from "./minimum.ts";
import { type Charge, holdOf, newPayment, type PaymentDoc } from "./model.ts";
import { payments } from "./repository.ts";

/**
 * Runs in the caller's transaction. A subject that has a pending payment, or is paid, keeps that payment.
 * Below the provider's minimum, the payment of a booking or quote ends at once, which frees what was held.
 * @returns the new or existing payment
 * @throws AmountTooSmallError for an invoice, whose payer is waiting for the answer
 */
export async function startPayment(
  tx: Tx<"billing">,
  charge: Charge,
): Promise<PaymentDoc> {
  const running = await payments(tx).findOne({ holds: holdOf(charge.subject) });
  if (running) return running;
  const payment = newPayment(newId(), charge, tx.cause.correlationId ?? null, tx.now);
  const least = missedMinimum(charge);
  if (least) return refuse(tx, payment, new AmountTooSmallError(least));
  await payments(tx).insertOne(payment);
  publishInitiated(tx, payment);
  if (payment.expiresAt) await tx.reschedule(lookAt(payment, payment.expiresAt));
  return payment;
}

async function refuse(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  error: Error,
): Promise<PaymentDoc> {
  if (payment.subject.type === "invoice") throw error;
  const failure = { code: "cancelled" as const, reason: error.message };
  const { holds: _, ...over } = ended(
    { ...payment, version: 2 },
    failure.code,
    failure.reason,
  );
  await payments(tx).insertOne(over);
  publishInitiated(tx, payment);
  publishFailed(tx, over, failure);
  return over;
}
