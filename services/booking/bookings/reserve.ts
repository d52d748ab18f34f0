/**
 * Reserves a booking's time and its part of the weekly quota, and retries the transaction if other bookings conflict
 * with it.
 */
import type { Db, Document } from "mongodb";
import type { Store, Tx } from "#backbone";
import { isDuplicateKey, isWriteConflict } from "#backbone/support";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { BookingContestedError, QuotaReachedError, SlotTakenError } from "../errors.ts";
import { type BookingDoc, computeQuotaWeek } from "../model.ts";
import { bookings, buildOverlapFilter, claims } from "../repository.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import { addBuffers, chooseFreeSeats, newClaim } from "./claims.ts";
import type { Span } from "./period.ts";

/**
 * Reserves the time span, including its buffers, for the booking or waiting-list entry with this id. Any time that was
 * reserved under the id before is released.
 * @throws SlotTakenError if the resource is fully booked for a part of the time
 * @throws MongoServerError if a concurrent transaction takes the same unit of the resource's capacity
 */
export async function reserveTime(
  tx: Tx<"booking">,
  id: string,
  resource: BookableResourceDoc,
  span: Span,
): Promise<void> {
  const slots = await findFreeSeats(tx, id, resource, span);
  const spanWithBuffers = addBuffers(resource, span);
  const { _id, ...fields } = newClaim(id, resource._id, span, spanWithBuffers, slots);
  await claims(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
}

/** @throws SlotTakenError if others than `id` have fully booked the resource for a part of the time */
async function findFreeSeats(
  source: Db | Tx<"booking">,
  id: string,
  resource: BookableResourceDoc,
  span: Span,
): Promise<number[]> {
  const spanWithBuffers = addBuffers(resource, span);
  const overlapFilter = {
    ...buildOverlapFilter(resource._id, spanWithBuffers.from, spanWithBuffers.to),
    _id: { $ne: id },
  };
  const otherClaims = await claims(source)
    .find(overlapFilter, { projection: { slots: 1 } })
    .toArray();
  const slots = chooseFreeSeats(
    spanWithBuffers,
    resource.capacity,
    otherClaims.flatMap((claim) => claim.slots),
  );
  if (!slots) throw new SlotTakenError();
  return slots;
}

/**
 * Returns the first unused quota key for the booking's week. These keys enforce the weekly limit of bookings: with a
 * limit of two, a resident's bookings get keys that end in 0 and 1. A unique index prevents two concurrent bookings
 * from storing the same key.
 * @throws QuotaReachedError if the resident or household has used up the week's quota
 */
export async function findFreeQuotaKey(
  tx: Tx<"booking">,
  resource: BookableResourceDoc,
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
  // Compare the number of used keys with the quota, instead of only looking for a free key number. A manager may have
  // reduced the quota, so a low number can be free although the resident already has too many bookings.
  if (usedKeys.size >= quota) throw new QuotaReachedError(quota, week, quotaPer);
  let keyNumber = 0;
  while (usedKeys.has(prefix + keyNumber)) keyNumber++;
  return prefix + keyNumber;
}

const buildPrefixRange = (prefix: string) => ({ $gte: prefix, $lt: `${prefix}:` });

/**
 * The maximum number of attempts of a booking transaction, if concurrent bookings keep taking the seat (a unit of the
 * resource's capacity) or the weekly quota key that it has chosen. The store's own retries of write conflicts don't
 * count.
 */
const MAX_ATTEMPTS = 20;

/**
 * Returns whether the error is a duplicate key that a concurrent booking has caused, by taking the same reserved time
 * (`slots`) or the same weekly quota key (`quota`).
 */
const isConcurrentBookingConflict = (error: unknown): boolean =>
  isDuplicateKey(error) &&
  ["slots", "quota"].some(
    (field) => field in ((error.keyPattern as Document | undefined) ?? {}),
  );

const startTimeQueue = new KeyedQueue();

const inQueue = <R>(
  { _id }: BookableResourceDoc,
  { from }: Span,
  work: () => Promise<R>,
): Promise<R> => startTimeQueue.run(`${_id}/${from.getTime()}`, work);

async function retryOnTakenSeat<R>(
  store: Store<"booking">,
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> {
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    try {
      return await retryOnConflict(store, work);
    } catch (error) {
      if (!isConcurrentBookingConflict(error)) throw error;
    }
  }
  throw new BookingContestedError();
}

/**
 * Runs a transaction that reserves time on a resource. Within a process, transactions for the same resource and start
 * time are queued. In all other races, a unique index rejects the slower transaction. It is then retried, and succeeds
 * if the resource still has free capacity.
 * @throws BookingContestedError after too many attempts
 */
export const inReservationTransaction = <R>(
  store: Store<"booking">,
  resource: BookableResourceDoc,
  span: Span,
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> => inQueue(resource, span, () => retryOnTakenSeat(store, work));

/** The requests for a new booking that are waiting for their transaction. */
const waitingRequests = new Set<{ key: string; arrivedAt: number; hasLost: boolean }>();

/**
 * Like `inReservationTransaction`, for a new booking of exactly this time. If the time is taken, the request is
 * rejected before it joins the queue. If it is taken meanwhile, the first request that notices rejects all that have
 * been waiting for the same time. So the losers of a popular time don't each wait for a transaction.
 * @throws SlotTakenError
 */
export async function inNewBookingTransaction<R>(
  store: Store<"booking">,
  { id, resource, span }: { id: string; resource: BookableResourceDoc; span: Span },
  work: (tx: Tx<"booking">) => Promise<R>,
): Promise<R> {
  await findFreeSeats(store.db, id, resource, span);
  const key = `${resource._id}/${span.from.getTime()}/${span.to.getTime()}`;
  const request = { key, arrivedAt: performance.now(), hasLost: false };
  waitingRequests.add(request);
  return inQueue(resource, span, async () => {
    waitingRequests.delete(request);
    if (request.hasLost) throw new SlotTakenError();
    const startedAt = performance.now();
    return retryOnTakenSeat(store, work).catch((error: unknown) => {
      // A request that has arrived later may follow a cancellation which this transaction has not seen.
      if (error instanceof SlotTakenError)
        for (const other of waitingRequests)
          other.hasLost ||= other.key === key && other.arrivedAt < startedAt;
      throw error;
    });
  });
}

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
