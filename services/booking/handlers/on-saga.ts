/** Carries out operators' interventions in stuck bookings. */
import type { HandlersOf } from "#backbone";
import { cancelAll } from "../bookings/cancel-all.ts";
import { stepIfDue } from "../bookings/timers.ts";

export const onSaga = {
  "saga.resumed": async ({ payload: { subject } }, tx) => {
    if (subject.type === "booking") await stepIfDue(tx, subject.id);
  },
  /** Everything is refunded, because the booking failed for technical reasons. */
  "saga.compensated": async ({ payload }, tx) => {
    const { subject, reason } = payload;
    if (subject.type === "booking")
      await cancelAll(tx, { _id: subject.id }, reason, true);
  },
} satisfies HandlersOf<"booking">;
