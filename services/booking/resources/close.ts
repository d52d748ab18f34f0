/** Handles bookings affected by a change of their resource. The manager must first decide what happens to them. */

import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { Asking } from "#shared/directory/names";
import { drop } from "../bookings/decisions.ts";
import { setTimer } from "../bookings/timers.ts";
import { BookingsAffectedError, CancelReasonMissingError } from "../errors.ts";
import { publishStep } from "../events.ts";
import { type BookingDoc, LIVE } from "../model.ts";
import { namesOfBookings } from "../names.ts";
import { bookings, saveBooking } from "../repository.ts";
import { isShutOut, viewAffected } from "./closing.ts";
import type { BookableDoc } from "./resource.ts";

const CLOSE = "close";
/** Number of bookings per transaction. */
const PORTION = 50;
/** Maximum number listed in the error. */
const SHOWN = 100;

export interface Decision {
  affected: "keep" | "cancel" | undefined;
  reason: string | undefined;
}

interface CloseData {
  bookingIds: string[];
  reason: string;
}

const findShutOut = (
  found: readonly BookingDoc[],
  before: BookableDoc,
  after: BookableDoc,
): BookingDoc[] => found.filter((booking) => isShutOut(before, after, booking));

const toCome = ({ _id: resourceId }: BookableDoc, now: Date) => ({
  resourceId,
  from: { $gt: now },
  status: { $in: [...LIVE] },
});

/** Lists them if no decision was given. @throws BookingsAffectedError */
export async function askAffected(
  context: Asking,
  before: BookableDoc,
  after: BookableDoc,
  now: Date,
): Promise<void> {
  const booked = await bookings(context.store.db)
    .find(toCome(after, now), { sort: { from: 1 } })
    .toArray();
  const shutOut = findShutOut(booked, before, after);
  if (shutOut.length === 0) return;
  const shown = shutOut.slice(0, SHOWN);
  const names = await namesOfBookings(context, shown);
  throw new BookingsAffectedError(shown.map(viewAffected(names)), shutOut.length);
}

/** @throws CancelReasonMissingError */
export async function settleAffected(
  tx: Tx<"booking">,
  before: BookableDoc,
  after: BookableDoc,
  { affected, reason }: Decision,
): Promise<void> {
  if (affected !== "cancel") return;
  const booked = await bookings(tx).find(toCome(after, tx.now)).toArray();
  const shutOut = findShutOut(booked, before, after);
  if (shutOut.length === 0) return;
  if (reason === undefined) throw new CancelReasonMissingError();
  const ids = shutOut.map(({ _id }) => _id);
  const portions = Array.from({ length: Math.ceil(ids.length / PORTION) }, (_, index) =>
    ids.slice(index * PORTION, (index + 1) * PORTION),
  );
  await tx.schedule(
    ...portions.map((bookingIds, index) => {
      const data: CloseData = { bookingIds, reason };
      return { kind: CLOSE, key: `${after._id}/${after.version}/${index}`, data };
    }),
  );
}

/** The building cancels, so everything is refunded. */
export const closeJob: JobKind<"booking", CloseData> = {
  kind: CLOSE,
  run:
    async ({ data: { bookingIds, reason } }): Promise<Settle<"booking">> =>
    async (tx) => {
      const live = {
        _id: { $in: bookingIds },
        status: { $in: [...LIVE] },
        from: { $gt: tx.now },
      };
      for (const before of await bookings(tx).find(live).toArray()) {
        const after = drop(before, reason, true, tx.now);
        await saveBooking(tx, after);
        publishStep(tx, before, after, tx.cause.actorId ?? "system:booking", true);
        await setTimer(tx, after);
      }
    },
  ...untilDone,
};
