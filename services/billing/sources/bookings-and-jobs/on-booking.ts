/**
 * Requests and refunds the payments for bookings. The amounts come from the booking service, which calculates them from
 * the terms stored in each booking.
 */
import type { HandlersOf } from "#backbone";
import { findErasedIds } from "#backbone/support";
import { toSubjectKey } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { startPayment } from "../../documents/card-payments/start.ts";
import { withdrawPayment } from "../../documents/card-payments/withdraw.ts";
import { scheduleRefundChecks, sendMissingRefund } from "./refund-due.ts";

const toBookingSubject = (id: string) => ({ type: "booking" as const, id });

export const onBooking = {
  /**
   * Requests a payment for a booking that has a price. The payment expires when the booking's time stops being reserved
   * (`holdExpiresAt`).
   */
  "booking.created": async ({ payload }, tx) => {
    const { bookingId, userId, buildingId, amount, currency, status, holdExpiresAt } =
      payload;
    if (status !== "pending_payment" || (await findErasedIds(tx, [userId])).has(userId))
      return;
    const expiresAt = holdExpiresAt === null ? null : new Date(holdExpiresAt);
    await startPayment(tx, {
      subject: toBookingSubject(bookingId),
      payerId: userId,
      buildingId,
      amount,
      currency,
      expiresAt,
    });
  },
  /**
   * Schedules a check for a payment to refund when a booking expires or is cancelled while it awaits payment. The
   * resident may in fact have paid, if the booking service failed to handle `payment.succeeded`.
   */
  "booking.status_changed": {
    when: ({ from, to, refund }) =>
      from === "pending_payment" && (to === "expired" || to === "cancelled") && !refund,
    handle: ({ payload }, tx) =>
      scheduleRefundChecks(tx, toBookingSubject(payload.bookingId)),
  },
  /**
   * Refunds the amount that the booking's cancellation policy grants. If the booking is not paid yet, the request for
   * payment is withdrawn instead.
   */
  "booking.cancelled": async ({ payload, timestamp }, tx) => {
    const { bookingId, refundAmount } = payload;
    const subject = toBookingSubject(bookingId);
    const payment = await payments(tx).findOne({
      "subject.id": bookingId,
      status: "succeeded",
    });
    if (!payment) return withdrawPayment(tx, toSubjectKey(subject));
    await sendMissingRefund(tx, payment, {
      bought: "yes",
      refundAmount,
      cancelledAt: timestamp.toISOString(),
    });
  },
  /**
   * Refunds a payment in full. If the payment was not late, the booking has ended, for example by a rejection. The
   * booking's own notification announces that refund, so it is treated like the refund for a cancellation.
   */
  "booking.refund_due": async ({ payload: { paymentId, amount, isLate } }, tx) => {
    const payment = await payments(tx).findOne({ _id: paymentId });
    if (!payment) return;
    await sendMissingRefund(
      tx,
      payment,
      isLate ? { bought: "no" } : { bought: "yes", refundAmount: amount },
    );
  },
} satisfies HandlersOf<"billing">;
