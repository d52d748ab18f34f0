/**
 * Reserves a booking's time and its part of the weekly quota, and retries the transaction if other bookings conflict
 * with it.
 */
import type { Document } from "mongodb";
import type { Store, Tx } from "#backbone";
import { isDuplicateKey, isWriteConflict } from "#backbone/support";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { BookingContestedError, QuotaReachedError, SlotTakenError } from "../errors.ts";
import { type BookingDoc, computeQuotaWeek } from "../model.ts";
import { bookings, buildOverlapFilter, claims } from "../repository.ts";
import type { BookableDoc } from "../resources/resource.ts";
import { addBuffers, chooseFreePlaces, newClaim } from "./claims.ts";
import type { Span } from "./period.ts";

/**
 * Reserves the time span, including its buffers, for the booking or waiting-list entry with this id. Any time that was
 * reserved under the id before is released.
 * @throws SlotTakenError if the resource is fully booked for a part of the time
 * @throws MongoServerError if another transaction reserves the same place at the same moment
 */
export async function claimSpan(
  tx: Tx<"booking">,
  id: string,
  resource: BookableDoc,
  span: Span,
): Promise<void> {
  const block = addBuffers(resource, span);
  const overlapFilter = {
    ...buildOverlapFilter(resource._id, block.from, block.to),
    _id: { $ne: id },
  };
  const otherClaims = await claims(tx)
    .find(overlapFilter, { projection: { slots: 1 } })
    .toArray();
  const slots = chooseFreePlaces(
    block,
    resource.capacity,
    otherClaims.flatMap((claim) => claim.slots),
  );
  if (!slots) throw new SlotTakenError();
  const { _id, ...fields } = newClaim(id, resource._id, span, block, slots);
  await claims(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
}

/**
 * Returns the first unused quota key for the booking's week. With a quota of two, a resident's bookings get keys that
 * end in 0 and 1. A unique index prevents two bookings from storing the same key.
 * @throws QuotaReachedError if the resident or household has used up the week's quota
 */
export async function takeQuota(
  tx: Tx<"booking">,
  resource: BookableDoc,
  booking: Pick<BookingDoc, "_id" | "userId" | "unitId" | "from" | "quota">,
): Promise<string> {
  const { quotaPerWeek, quotaPer } = resource;
  const { week, prefix } = computeQuotaWeek(resource, booking, booking.from);
  // Moving a booking within its week does not use more of the quota.
  if (booking.quota?.startsWith(prefix)) return booking.quota;
  const countedBookings = await bookings(tx)
    .find(
      { quota: buildPrefixRange(prefix), _id: { $ne: booking._id } },
      { projection: { quota: 1 } },
    )
    .toArray();
  const usedKeys = new Set(countedBookings.map(({ quota }) => quota));
  const quota = quotaPerWeek ?? 0;
  // The keys are counted instead of searched for a gap, because a manager may have reduced the quota below the number
  // of existing bookings.
  if (usedKeys.size >= quota) throw new QuotaReachedError(quota, week, quotaPer);
  let number = 0;
  while (usedKeys.has(prefix + number)) number++;
  return prefix + number;
}

const buildPrefixRange = (prefix: string) => ({ $gte: prefix, $lt: `${prefix}:` });

/**
 * How often a booking transaction is tried. An attempt is repeated only if a concurrent booking has taken the same
 * place or quota key.
 */
const MAX_ATTEMPTS = 20;

/**
 * Returns whether the error means that a concurrent transaction has taken the place or quota key that this transaction
 * had found free.
 */
const isLostRace = (error: unknown): boolean =>
  isDuplicateKey(error) &&
  ["slots", "quota"].some(
    (field) => field in ((error.keyPattern as Document | undefined) ?? {}),
  );

const startTimeQueue = new KeyedQueue();

/**
 * Runs a transaction that reserves time on a resource. Within a process, transactions for the same resource and start
 * time are queued. In all other races, a unique index rejects the slower transaction, which is then retried and can
 * take another free place.
 * @throws BookingContestedError after too many attempts
 */
export const inClaimTransaction = <R>(
  store: Store<"booking">,
  { _id }: BookableDoc,
  { from }: Span,
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> =>
  startTimeQueue.run(`${_id}/${from.getTime()}`, async () => {
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      try {
        return await retryOnConflict(store, work);
      } catch (error) {
        if (!isLostRace(error)) throw error;
      }
    }
    throw new BookingContestedError();
  });

/**
 * Runs a transaction, which the store retries on write conflicts until its deadline.
 * @throws BookingContestedError if the transaction still conflicts at the deadline
 */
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
