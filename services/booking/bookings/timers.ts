/**
 * The timers that change a booking's status automatically, for example when it isn't paid in time. Each timer is a
 * stored background job, so any node can run it.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { DAY_MS, later } from "#backbone/basics";
import { REASONS } from "#shared/reasons";
import { publishStatusChange } from "../events.ts";
import {
  type BookingDoc,
  changeStatus,
  getNextTransition,
  type TimedTransition,
} from "../model.ts";
import { bookings, saveBooking } from "../repository.ts";
import { applyCancellation } from "./decisions.ts";

const JOB_KIND = "due";
export const SYSTEM_ACTOR = "system:booking";

interface JobData {
  bookingId: string;
}

/**
 * Schedules the booking's next automatic status change, and replaces its previous timer. If the booking has ended, the
 * timer is deleted.
 */
export async function setTimer(tx: Tx<"booking">, booking: BookingDoc): Promise<void> {
  const transition = getNextTransition(booking);
  const job = { kind: JOB_KIND, key: booking._id };
  if (!transition) return tx.unschedule(job);
  await tx.reschedule({ ...job, data: { bookingId: booking._id }, dueAt: transition.at });
}

function applyTimedTransition(
  booking: BookingDoc,
  transition: TimedTransition,
  now: Date,
): BookingDoc {
  if (transition.to !== "no_show")
    return changeStatus(booking, transition.to, transition.reason, now);
  // The check-in was missed, but the booking was confirmed only after its start, so the resident may have been unable
  // to use it. It is therefore cancelled with a full refund instead of counting as a no-show.
  if (booking.isConfirmedLate)
    return applyCancellation(booking, REASONS.notConfirmedInTime, true, now);
  // A timer that runs over a day late indicates an outage, during which nobody could check in. If the booking is over,
  // it therefore counts as completed instead of as a no-show.
  const wasOutage = later(transition.at, DAY_MS) < now && booking.to < now;
  return wasOutage
    ? changeStatus(booking, "completed", null, now)
    : changeStatus(booking, transition.to, transition.reason, now);
}

/** Makes the booking's next automatic status change if it is due, and sets the timer again. */
async function transitionIfDue(tx: Tx<"booking">, bookingId: string): Promise<void> {
  const booking = await bookings(tx).findOne({ _id: bookingId });
  const transition = booking && getNextTransition(booking);
  if (!transition) return;
  const isDue = transition.at <= tx.now;
  const after = isDue ? applyTimedTransition(booking, transition, tx.now) : booking;
  if (isDue) {
    await saveBooking(tx, after);
    publishStatusChange(tx, booking, after, SYSTEM_ACTOR);
  }
  await setTimer(tx, after);
}

export const bookingTimerJob: JobKind<"booking", JobData> = {
  kind: JOB_KIND,
  async waitsFor({ data: { bookingId } }, { store }) {
    const unpaidFilter = { _id: bookingId, status: "pending_payment" } as const;
    if (!(await bookings(store.db).findOne(unpaidFilter))) return undefined;
    return {
      eventType: "payment.succeeded",
      where: ({ subject }) => subject.id === bookingId,
    };
  },
  run:
    async ({ data }): Promise<Settle<"booking">> =>
    (tx) =>
      transitionIfDue(tx, data.bookingId),
  ...untilDone,
};
