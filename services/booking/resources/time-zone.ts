/**
 * The building's time zone was wrong and has been corrected. Opening hours and bookings keep their time on the clock,
 * because that is what people have read and agreed on.
 */

import { DateTime } from "luxon";
import { type JobKind, type Tx, untilDone } from "#backbone";
import { AppError } from "#backbone/basics";
import { save } from "#shared/mongo/save";
import { REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { claimSpan, retryOnConflict } from "../bookings/book.ts";
import { type ClaimDoc, movedClaim } from "../bookings/claims.ts";
import { drop } from "../bookings/decisions.ts";
import type { Span } from "../bookings/period.ts";
import { SYSTEM, setTimer } from "../bookings/timers.ts";
import { publishMoved, publishResource, publishStep } from "../events.ts";
import { type BookingDoc, LIVE } from "../model.ts";
import { bookings, claims, resources, saveBooking } from "../repository.ts";
import { waiting } from "../waiting/freed.ts";
import { saveWaiting } from "../waiting/offers.ts";
import { openKey } from "../waiting/waitlist-entry.ts";
import type { BookableDoc } from "./resource.ts";

const KIND = "time-zone";

/** Live bookings that are not over. */
export const toShift = (now: Date) => ({ to: { $gt: now }, status: { $in: [...LIVE] } });

/** The same time on the clock in another zone. The length remains, also on days when the clock changes. */
export function onOtherClock({ from, to }: Span, before: string, after: string): Span {
  const start = DateTime.fromJSDate(from, { zone: before })
    .setZone(after, { keepLocalTime: true })
    .toJSDate();
  return { from: start, to: new Date(start.getTime() + to.getTime() - from.getTime()) };
}

/** @param shift applied to the booking's time */
export function shifted(
  booking: BookingDoc,
  shift: (span: Span) => Span,
  now: Date,
): BookingDoc {
  const { from, to } = shift(booking);
  const moved = (time: Date): Date =>
    new Date(time.getTime() + from.getTime() - booking.from.getTime());
  const { checkIn, holdExpiresAt } = booking;
  const closesAt = checkIn && moved(checkIn.closesAt);
  return revise(booking, now, {
    from,
    to,
    // Nobody could check in by a clock that was wrong.
    checkIn:
      checkIn && closesAt && closesAt > now
        ? { opensAt: moved(checkIn.opensAt), closesAt }
        : null,
    holdExpiresAt:
      holdExpiresAt && new Date(Math.min(Number(holdExpiresAt), Number(from))),
  });
}

interface Move {
  resource: BookableDoc;
  shift: (span: Span) => Span;
  /** By booking or entry of the waiting list. */
  claims: ReadonlyMap<string, ClaimDoc>;
}

/**
 * Keeps place and buffers, because the resource may have stricter rules now. @throws SlotTakenError only where one of
 * the zones skips or repeats an hour
 */
async function reclaim(
  tx: Tx<"booking">,
  { resource, claims: movedClaims }: Move,
  id: string,
  span: Span,
): Promise<void> {
  const all = claims(tx);
  const old = movedClaims.get(id);
  const moved = old && movedClaim(old, span.from.getTime() - old.startsAt.getTime());
  const taken = moved && { resourceId: resource._id, slots: { $in: moved.slots } };
  if (taken && !(await all.findOne(taken))) await all.insertOne(moved);
  else await claimSpan(tx, id, resource, span);
}

async function shiftResource(
  tx: Tx<"booking">,
  resourceId: string,
  timeZone: string,
): Promise<void> {
  const old = await resources(tx).findOne({ _id: resourceId });
  if (!old || old.timeZone === timeZone) return;
  const resource = await save(tx, resources, old, { timeZone });
  publishResource(tx, resource);
  const shift = (span: Span): Span => onOtherClock(span, old.timeZone, timeZone);
  const booked = await bookings(tx)
    .find({ resourceId, ...toShift(tx.now) }, { sort: { from: 1 } })
    .toArray();
  const claimed = claims(tx);
  const movedClaims = new Map(
    (await claimed.find({ resourceId }).toArray()).map((claim) => [claim._id, claim]),
  );
  // Released first, because each booking may move to the time of the next or previous one.
  await claimed.deleteMany({ resourceId });
  const move: Move = { resource, shift, claims: movedClaims };
  for (const before of booked) await shiftBooking(tx, move, before);
  await shiftWaiting(tx, move);
}

async function shiftBooking(
  tx: Tx<"booking">,
  move: Move,
  before: BookingDoc,
): Promise<void> {
  const after = shifted(before, move.shift, tx.now);
  try {
    await reclaim(tx, move, after._id, after);
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    // Only possible where the new zone skips an hour.
    const reason = REASONS.timeDoesNotExist;
    const cancelled = drop(before, reason, true, tx.now);
    await saveBooking(tx, cancelled);
    publishStep(tx, before, cancelled, SYSTEM, true);
    return setTimer(tx, cancelled);
  }
  await saveBooking(tx, after);
  publishMoved(tx, before, after, SYSTEM);
  await setTimer(tx, after);
}

async function shiftWaiting(tx: Tx<"booking">, move: Move): Promise<void> {
  const { resource, shift } = move;
  const all = waiting(tx);
  const open = { resourceId: resource._id, open: { $exists: true } };
  const entries = await all.find(open).toArray();
  // Released first, like the claims: somebody may wait for several hours in a row.
  await all.updateMany(open, { $unset: { open: "" } });
  for (const entry of entries) {
    const span = shift(entry);
    const after = { ...entry, ...span, open: openKey(entry, span) };
    if (entry.status === "offered") await reclaim(tx, move, entry._id, span);
    await saveWaiting(tx, { ...after, version: entry.version + 1, updatedAt: tx.now });
  }
}

export const shiftZone = (buildingId: string) => ({
  kind: KIND,
  key: buildingId,
  data: { buildingId },
});

export const zoneJob: JobKind<"booking", { buildingId: string }> = {
  kind: KIND,
  async run({ data: { buildingId } }, { store, call }) {
    const { timeZone } = await call("residency.hoursOf", { buildingId });
    const other = { buildingId, timeZone: { $ne: timeZone } };
    for (const { _id } of await resources(store.db).find(other).toArray())
      await retryOnConflict(store, (tx) => shiftResource(tx, _id, timeZone));
    return async () => {};
  },
  ...untilDone,
};
