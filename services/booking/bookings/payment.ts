/** The effects of a payment on its booking. */
import { type BookingDoc, dueOf, step } from "../model.ts";

/** `late`: the booking is no longer available, so the payment is refunded in full. */
export type Paid =
  | { booking: BookingDoc; late: false }
  | { booking: BookingDoc; late: true; reason: string };

const TOO_LATE = "The payment could not be confirmed in time.";

/** @returns undefined if the payment was already processed */
export function pay(booking: BookingDoc, paymentId: string, now: Date): Paid | undefined {
  if (booking.paymentId === paymentId) return undefined;
  if (booking.status === "pending_payment") {
    const to = booking.needsApproval ? "pending_approval" : "confirmed";
    const paid = step(booking, to, null, now);
    // The hold waits for this event. After a pause or an outage, the time to check in or to use the room may be over.
    const isOver = (dueOf(paid)?.at ?? now) <= now;
    const after = isOver ? step(booking, "expired", TOO_LATE, now) : paid;
    return { booking: { ...after, paymentId }, late: false };
  }
  const reason =
    booking.status === "expired"
      ? "The payment arrived after the hold had ended."
      : `The payment arrived when the booking was already ${booking.status}.`;
  const version = booking.version + 1;
  return {
    booking: { ...booking, paymentId, version, updatedAt: now },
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
