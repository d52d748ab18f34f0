/** Carries out operators' interventions in stuck bookings. */
import type { HandlersOf } from "#backbone";
import { cancelAll } from "../bookings/cancel-all.ts";
import { setTimer } from "../bookings/timers.ts";
import { bookings } from "../repository.ts";

export const onSaga = {
  /** The timer takes the overdue step, because it first waits for a payment that is on its way. */
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type !== "booking") return;
    const booking = await bookings(tx).findOne({ _id: subject.id });
    if (booking) await setTimer(tx, booking);
  },
  /** Everything is refunded, because the booking failed for technical reasons. */
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type === "booking")
      await cancelAll(tx, { _id: subject.id }, reason, true);
  },
} satisfies HandlersOf<"booking">;
