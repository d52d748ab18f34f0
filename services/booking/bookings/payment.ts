/** The effects of a payment on its booking. */

import { MINUTE_MS } from "#backbone/basics";
import type { PaymentUse } from "#shared/payment-use";
import { fillReason, REASONS } from "#shared/reasons";
import { type BookingDoc, dueOf, LIVE, step } from "../model.ts";

/** `late`: the booking is no longer available, so the payment is refunded in full. */
export type Paid =
  | { booking: BookingDoc; late: false }
  | { booking: BookingDoc; late: true; reason: string };

/** A payment of the last second before the start is reported within this time. */
const GRACE_MS = 5 * MINUTE_MS;

/**
 * The hold waits for the payment's event, which a pause or an outage may delay, and meanwhile the guest can't check in.
 * At least half of a short booking or check-in period must be left.
 */
function isTooLate(paid: BookingDoc, now: Date): boolean {
  const start = paid.from.getTime();
  const usableMs = (dueOf(paid)?.at ?? paid.from).getTime() - start;
  return now.getTime() >= start + Math.min(GRACE_MS, usableMs / 2);
}

/** @returns undefined if the payment was already processed */
export function pay(booking: BookingDoc, paymentId: string, now: Date): Paid | undefined {
  if (booking.paymentId === paymentId) return undefined;
  if (booking.status === "pending_payment") {
    const to = booking.needsApproval ? "pending_approval" : "confirmed";
    const paid = step(booking, to, null, now);
    const after = isTooLate(paid, now)
      ? step(booking, "expired", REASONS.notConfirmedInTime, now)
      : paid;
    return { booking: { ...after, paymentId }, late: false };
  }
  const reason =
    booking.status === "expired"
      ? REASONS.paidAfterHold
      : fillReason(REASONS.paidInOtherStatus, booking.status);
  const version = booking.version + 1;
  return {
    booking: { ...booking, paymentId, latePaymentId: paymentId, version, updatedAt: now },
    late: true,
    reason,
  };
}

/** @returns undefined if the booking no longer waits for a payment */
export const payFailed = (
  booking: BookingDoc,
  reason: string,
  now: Date,
): BookingDoc | undefined =>
  booking.status === "pending_payment"
    ? step(booking, "expired", reason, now)
    : undefined;

export function findUse(booking: BookingDoc | undefined, paymentId: string): PaymentUse {
  if (booking?.status === "pending_payment")
    return { paymentId, bought: "pending", isFinal: false };
  const isUsed = booking?.paymentId === paymentId && booking.latePaymentId !== paymentId;
  if (!isUsed || booking.status === "expired" || booking.status === "rejected")
    return { paymentId, bought: "no", isFinal: true };
  const refundAmount = booking.refundAmount ?? 0;
  return {
    paymentId,
    bought: "yes",
    refundAmount,
    isFinal: !LIVE.includes(booking.status),
  };
}
