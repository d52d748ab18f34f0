/** Handles an operator's decision to resume or undo a stuck booking. */
import type { HandlersOf } from "#backbone";
import { cancelAll } from "../bookings/cancel-all.ts";
import { setTimer } from "../bookings/timers.ts";
import { bookings } from "../repository.ts";

export const onSaga = {
  /**
   * Resumes a stuck booking by setting its timer again. The status is not changed directly, because the timer first
   * waits for a `payment.succeeded` event that may still be on its way.
   */
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type !== "booking") return;
    const booking = await bookings(tx).findOne({ _id: subject.id });
    if (booking) await setTimer(tx, booking);
  },
  /** Cancels a stuck booking. The full price is refunded, because the booking failed for technical reasons. */
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type === "booking")
      await cancelAll(tx, { _id: subject.id }, reason, true);
  },
} satisfies HandlersOf<"booking">;
