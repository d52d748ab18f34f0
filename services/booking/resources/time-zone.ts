/**
 * Moves bookings when a building's time zone is corrected. Opening hours and bookings keep their local time, because
 * that is what people have agreed on. For example, a booking at 18:00 in the old zone moves to 18:00 in the new zone.
 */

import { type JobKind, type Tx, untilDone } from "#backbone";
import { AppError } from "#backbone/basics";
import { toLocalTime } from "#shared/days";
import { save } from "#shared/mongo/save";
import { REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { type ClaimDoc, shiftClaim } from "../bookings/claims.ts";
import { applyCancellation } from "../bookings/decisions.ts";
import type { Span } from "../bookings/period.ts";
import { reserveTime, retryOnConflict } from "../bookings/reserve.ts";
import { SYSTEM_ACTOR, setTimer } from "../bookings/timers.ts";
import { publishMoved, publishResource, publishStatusChange } from "../events.ts";
import { ACTIVE_STATUSES, type BookingDoc } from "../model.ts";
import { bookings, claims, resources, saveBooking } from "../repository.ts";
import { waitlist } from "../waiting/freed.ts";
import { saveWaitlistEntry } from "../waiting/offers.ts";
import { buildUniqueKey } from "../waiting/waitlist-entry.ts";
import type { BookableResourceDoc } from "./resource.ts";

const JOB_KIND = "time-zone";

/** Builds the filter for active bookings whose end is in the future. */
export const buildUnfinishedFilter = (now: Date) => ({
  to: { $gt: now },
  status: { $in: [...ACTIVE_STATUSES] },
});

/**
 * Returns the span that starts at the same local time in the new zone. Its duration stays the same, even on days when
 * the clocks change.
 */
export function shiftToZone({ from, to }: Span, oldZone: string, newZone: string): Span {
  const { year, month, day, hour, minute } = toLocalTime(from, oldZone);
  // `with` keeps the offset if it can, so the second 02:30 of a night in Berlin stays the second one in Paris.
  const start = new Date(
    toLocalTime(from, newZone).with({ year, month, day, hour, minute }).epochMilliseconds,
  );
  return { from: start, to: new Date(start.getTime() + to.getTime() - from.getTime()) };
}

/**
 * Returns the booking moved by `shift`, together with its check-in window. Its payment deadline is shortened if it
 * would be after the new start.
 */
export function shiftBookingTimes(
  booking: BookingDoc,
  shift: (span: Span) => Span,
  now: Date,
): BookingDoc {
  const { from, to } = shift(booking);
  const shiftTime = (time: Date): Date =>
    new Date(time.getTime() + from.getTime() - booking.from.getTime());
  const { checkIn, holdExpiresAt } = booking;
  const closesAt = checkIn && shiftTime(checkIn.closesAt);
  return revise(booking, now, {
    from,
    to,
    // If the moved check-in window is already over, no check-in is required, because the resident had no chance to
    // check in.
    checkIn:
      checkIn && closesAt && closesAt > now
        ? { opensAt: shiftTime(checkIn.opensAt), closesAt }
        : null,
    holdExpiresAt:
      holdExpiresAt && new Date(Math.min(Number(holdExpiresAt), Number(from))),
  });
}

interface ZoneShift {
  resource: BookableResourceDoc;
  shift: (span: Span) => Span;
  /** The resource's claims (reserved times) before the shift, by the id of their booking or waiting-list entry. */
  claims: ReadonlyMap<string, ClaimDoc>;
}

/**
 * Reserves the new time of a booking or waiting-list entry after a change of time zone. If possible, the old
 * reservation is moved as it is, with its buffers. Reserving anew is only the fallback, because the resource's rules
 * may have become stricter since the booking was made.
 * @throws SlotTakenError, which is possible only where one of the two zones skips or repeats an hour
 */
async function reserveShiftedTime(
  tx: Tx<"booking">,
  { resource, claims: oldClaims }: ZoneShift,
  id: string,
  span: Span,
): Promise<void> {
  const claimCollection = claims(tx);
  const oldClaim = oldClaims.get(id);
  const shiftedClaim =
    oldClaim && shiftClaim(oldClaim, span.from.getTime() - oldClaim.startsAt.getTime());
  const conflictFilter = shiftedClaim && {
    resourceId: resource._id,
    slots: { $in: shiftedClaim.slots },
  };
  if (conflictFilter && !(await claimCollection.findOne(conflictFilter)))
    await claimCollection.insertOne(shiftedClaim);
  else await reserveTime(tx, id, resource, span);
}

async function shiftResource(
  tx: Tx<"booking">,
  resourceId: string,
  timeZone: string,
): Promise<void> {
  const oldResource = await resources(tx).findOne({ _id: resourceId });
  if (!oldResource || oldResource.timeZone === timeZone) return;
  const resource = await save(tx, resources, oldResource, { timeZone });
  publishResource(tx, resource);
  const shift = (span: Span): Span => shiftToZone(span, oldResource.timeZone, timeZone);
  const unfinishedBookings = await bookings(tx)
    .find({ resourceId, ...buildUnfinishedFilter(tx.now) }, { sort: { from: 1 } })
    .toArray();
  const claimCollection = claims(tx);
  const oldClaims = new Map(
    (await claimCollection.find({ resourceId }).toArray()).map((claim) => [
      claim._id,
      claim,
    ]),
  );
  // All of the resource's reserved times (claims) are deleted first. Otherwise a booking's new time could collide with
  // the old time of a booking that has not been moved yet.
  await claimCollection.deleteMany({ resourceId });
  const zoneShift: ZoneShift = { resource, shift, claims: oldClaims };
  for (const before of unfinishedBookings) await shiftBooking(tx, zoneShift, before);
  await shiftWaitlistEntries(tx, zoneShift);
}

async function shiftBooking(
  tx: Tx<"booking">,
  zoneShift: ZoneShift,
  before: BookingDoc,
): Promise<void> {
  const after = shiftBookingTimes(before, zoneShift.shift, tx.now);
  try {
    await reserveShiftedTime(tx, zoneShift, after._id, after);
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    // The shifted time is taken, which can happen only around a change of daylight saving time. The booking is then
    // cancelled with a full refund.
    const reason = REASONS.timeDoesNotExist;
    const cancelledBooking = applyCancellation(before, reason, true, tx.now);
    await saveBooking(tx, cancelledBooking);
    publishStatusChange(tx, before, cancelledBooking, SYSTEM_ACTOR, true);
    return setTimer(tx, cancelledBooking);
  }
  await saveBooking(tx, after);
  publishMoved(tx, before, after, SYSTEM_ACTOR);
  await setTimer(tx, after);
}

async function shiftWaitlistEntries(
  tx: Tx<"booking">,
  zoneShift: ZoneShift,
): Promise<void> {
  const { resource, shift } = zoneShift;
  const waitingCollection = waitlist(tx);
  const activeEntriesFilter = { resourceId: resource._id, open: { $exists: true } };
  const entries = await waitingCollection.find(activeEntriesFilter).toArray();
  // The field `open` is an entry's unique key, made of the user and the requested time. All keys are removed first,
  // because a person may wait for consecutive hours, so one entry's new key can equal another entry's old key.
  await waitingCollection.updateMany(activeEntriesFilter, { $unset: { open: "" } });
  for (const entry of entries) {
    const span = shift(entry);
    const after = { ...entry, ...span, open: buildUniqueKey(entry, span) };
    if (entry.status === "offered")
      await reserveShiftedTime(tx, zoneShift, entry._id, span);
    await saveWaitlistEntry(tx, {
      ...after,
      version: entry.version + 1,
      updatedAt: tx.now,
    });
  }
}

export const buildTimeZoneChangeJob = (buildingId: string) => ({
  kind: JOB_KIND,
  key: buildingId,
  data: { buildingId },
});

export const timeZoneChangeJob: JobKind<"booking", { buildingId: string }> = {
  kind: JOB_KIND,
  async run({ data: { buildingId } }, { store, call }) {
    const { timeZone } = await call("residency.hoursOf", { buildingId });
    const outdatedFilter = { buildingId, timeZone: { $ne: timeZone } };
    for (const { _id } of await resources(store.db).find(outdatedFilter).toArray())
      await retryOnConflict(store, (tx) => shiftResource(tx, _id, timeZone));
    return async () => {};
  },
  ...untilDone,
};
