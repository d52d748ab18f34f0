/** Handles an operator's decision to resume or undo a stuck booking. */
import type { HandlersOf } from "#backbone";
import { cancelMatchingBookings } from "../bookings/cancel-all.ts";
import { setTimer } from "../bookings/timers.ts";
import { bookings } from "../repository.ts";

export const onSaga = {
  /**
   * Handles an operator's request to resume a stuck booking, by rescheduling the job that makes its next timed status
   * change. The status is not changed here, because that job first waits for any `payment.succeeded` event that is
   * still on its way.
   */
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type !== "booking") return;
    const booking = await bookings(tx).findOne({ _id: subject.id });
    if (booking) await setTimer(tx, booking);
  },
  /**
   * Handles an operator's decision to abort a stuck booking, by cancelling it. The full price is refunded, because the
   * booking failed for technical reasons.
   */
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type === "booking")
      await cancelMatchingBookings(tx, { _id: subject.id }, reason, true);
  },
} satisfies HandlersOf<"booking">;
