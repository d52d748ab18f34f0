/** Reserves the time of a booking: claims and quota, in its own transaction. */
import type { Document } from "mongodb";
import type { Store, Tx } from "#backbone";
import { isDuplicateKey, isWriteConflict } from "#backbone/support";
import { Serial } from "#shared/flow/serial";
import { BookingContestedError, QuotaReachedError, SlotTakenError } from "../errors.ts";
import { type BookingDoc, quotaWeek } from "../model.ts";
import { bookings, claims, claimsWithin } from "../repository.ts";
import type { BookableDoc } from "../resources/resource.ts";
import { blockOf, claimBlock, newClaim } from "./claims.ts";
import type { Span } from "./period.ts";

/**
 * Claims a new time for a booking and releases the previous one.
 * @throws SlotTakenError; a MongoServerError if somebody else claims part of it at the same moment
 */
export async function claimSpan(
  tx: Tx<"booking">,
  id: string,
  resource: BookableDoc,
  span: Span,
): Promise<void> {
  const block = blockOf(resource, span);
  const within = {
    ...claimsWithin(resource._id, block.from, block.to),
    _id: { $ne: id },
  };
  const others = await claims(tx)
    .find(within, { projection: { slots: 1 } })
    .toArray();
  const slots = claimBlock(
    block,
    resource.capacity,
    others.flatMap((other) => other.slots),
  );
  if (!slots) throw new SlotTakenError();
  const { _id, ...fields } = newClaim(id, resource._id, span, block, slots);
  await claims(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
}

/** Takes the first free number of the resident's or household's quota. @throws QuotaReachedError */
export async function takeQuota(
  tx: Tx<"booking">,
  resource: BookableDoc,
  booking: Pick<BookingDoc, "_id" | "userId" | "unitId" | "from" | "quota">,
): Promise<string> {
  const { quotaPerWeek, quotaPer } = resource;
  const { week, prefix } = quotaWeek(resource, booking, booking.from);
  // Moving a booking within its week does not use more of the quota.
  if (booking.quota?.startsWith(prefix)) return booking.quota;
  const used = await bookings(tx)
    .find(
      { quota: startingWith(prefix), _id: { $ne: booking._id } },
      { projection: { quota: 1 } },
    )
    .toArray();
  const taken = new Set(used.map(({ quota }) => quota));
  const quota = quotaPerWeek ?? 0;
  // The quota may have been reduced, so there can be more bookings than it permits.
  if (taken.size >= quota) throw new QuotaReachedError(quota, week, quotaPer);
  let number = 0;
  while (taken.has(prefix + number)) number++;
  return prefix + number;
}

const startingWith = (prefix: string) => ({ $gte: prefix, $lt: `${prefix}:` });

/** After every failed attempt, another booking has succeeded. */
const TRIES = 20;

/** Another transaction has taken a place or quota number that was found free. */
const isOutrun = (error: unknown): boolean =>
  isDuplicateKey(error) &&
  ["slots", "quota"].some(
    (field) => field in ((error.keyPattern as Document | undefined) ?? {}),
  );

const serial = new Serial();

/**
 * Runs a transaction that claims time. Within a process, bookings that start at the same time run one after the other.
 * Against others, the unique claims decide: the loser tries again and gets the remaining places.
 * @throws BookingContestedError after too many attempts
 */
export const inTurn = <R>(
  store: Store<"booking">,
  { _id }: BookableDoc,
  { from }: Span,
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> =>
  serial.run(`${_id}/${from.getTime()}`, async () => {
    for (let attempt = 1; attempt <= TRIES; attempt++) {
      try {
        return await retryOnConflict(store, work);
      } catch (error) {
        if (!isOutrun(error)) throw error;
      }
    }
    throw new BookingContestedError();
  });

/** Retries a transaction that conflicts with others until its deadline. */
export async function retryOnConflict<R>(
  store: Store<"booking">,
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> {
  try {
    return await store.inTransaction(work);
  } catch (error) {
    throw isWriteConflict(error) ? new BookingContestedError() : error;
  }
}
