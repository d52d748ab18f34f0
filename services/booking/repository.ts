import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, DAY_S, NotFoundError } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { type Actor, belongsTo } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { ClaimDoc } from "./bookings/claims.ts";
import { CurrencyDiffersError, ResourceInactiveError } from "./errors.ts";
import type { FeedDoc } from "./feeds/feed.ts";
import { type BookingDoc, canSee, RELEASED_STATUSES } from "./model.ts";
import type { BookableResourceDoc } from "./resources/resource.ts";
import { offerFreedTime, waitlist } from "./waiting/freed.ts";

export const RESOURCES = "resources";
export const BOOKINGS = "bookings";
export const FEEDS = "feeds";
export const resources = declareCollection<BookableResourceDoc>(RESOURCES);
export const bookings = declareCollection<BookingDoc>(BOOKINGS);
export const claims = declareCollection<ClaimDoc>("claims");
export const feeds = declareCollection<FeedDoc>(FEEDS);

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    resources(db).createIndex({ buildingId: 1, _id: -1 }),
    bookings(db).createIndexes([
      { key: { userId: 1, _id: -1 } },
      { key: { userId: 1, status: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { userId: 1, updatedAt: 1, _id: 1 } },
      { key: { buildingId: 1, updatedAt: 1, _id: 1 } },
      { key: { resourceId: 1, from: 1 } },
      { key: { quota: 1 }, unique: true, sparse: true },
      { key: { userId: 1, to: 1 } },
      { key: { buildingId: 1, to: 1 } },
      {
        key: { seriesId: 1, from: 1 },
        partialFilterExpression: { seriesId: { $exists: true } },
      },
      { key: { bookedBy: 1 }, sparse: true },
    ]),
    waitlist(db).createIndexes([
      { key: { open: 1 }, unique: true, sparse: true },
      { key: { resourceId: 1, status: 1, _id: 1 } },
      { key: { userId: 1, _id: -1 } },
    ]),
    feeds(db).createIndexes([
      { key: { tokenHash: 1 }, unique: true },
      { key: { userId: 1, _id: -1 } },
    ]),
    makeIndexes(claims(db), [
      // This unique index prevents double bookings. Each number in `slots` encodes a five-minute interval and one unit
      // of the resource's capacity, so no two bookings can reserve the same unit at the same time.
      { key: { resourceId: 1, slots: 1 }, unique: true },
      { key: { resourceId: 1, to: 1 } },
      // This TTL index deletes the record of a reserved time one day after that time has ended.
      { key: { to: 1 }, expireAfterSeconds: DAY_S },
    ]),
  ]);
}

/** Returns whether the actor may see the building's resources, which its residents and staff may. */
export const canSeeResources = (actor: Actor, buildingId: string): boolean =>
  belongsTo(actor, buildingId);

/**
 * Loads a resource that the actor may see.
 * @throws NotFoundError if the resource doesn't exist, or the actor may not see it
 */
export async function findResource(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BookableResourceDoc> {
  const resource = await resources(db).findOne({ _id: id });
  if (!resource || !canSeeResources(actor, resource.buildingId))
    throw new NotFoundError("The resource");
  return resource;
}

/**
 * Loads a resource that the actor may see and that can currently be booked.
 * @throws NotFoundError if the resource doesn't exist, or the actor may not see it
 * @throws ResourceInactiveError if the resource is inactive
 */
export async function findActiveResource(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BookableResourceDoc> {
  const resource = await findResource(db, id, actor);
  if (resource.status !== "active") throw new ResourceInactiveError();
  return resource;
}

/**
 * Loads a booking that the actor may see.
 * @throws NotFoundError if the booking doesn't exist, or the actor may not see it
 */
export async function findBooking(db: Db, id: string, actor: Actor): Promise<BookingDoc> {
  const booking = await bookings(db).findOne({ _id: id });
  if (!booking || !canSee(actor, booking)) throw new NotFoundError("The booking");
  return booking;
}

/**
 * Checks that a resource with a price has the same currency as the building's other resources with a price. Call it in
 * the transaction that writes the resource.
 * @throws CurrencyDiffersError
 */
export async function checkCurrency(
  tx: Tx<"booking">,
  { _id, buildingId, price, currency }: BookableResourceDoc,
): Promise<void> {
  if (price === 0) return;
  const otherCurrencyFilter = {
    buildingId,
    price: { $gt: 0 },
    currency: { $ne: currency },
    _id: { $ne: _id },
  };
  const otherResource = await resources(tx).findOne(otherCurrencyFilter, {
    projection: { currency: 1 },
  });
  if (otherResource) throw new CurrencyDiffersError(otherResource.currency);
}

/** Builds the filter for the resource's claims (reserved times) that overlap the period. */
export const buildOverlapFilter = (
  resourceId: string,
  from: Date,
  to: Date,
): Filter<ClaimDoc> => ({
  resourceId,
  to: { $gt: from },
  from: { $lt: to },
});

/**
 * Saves a booking. If it is now cancelled, rejected, expired or a no-show, its reserved time is freed and offered to
 * the waiting list.
 */
export async function saveBooking(
  tx: Tx<"booking">,
  { _id, ...fields }: BookingDoc,
): Promise<void> {
  const unsetQuota = fields.quota === undefined && { $unset: { quota: "" as const } };
  await bookings(tx).updateOne({ _id }, { $set: fields, ...unsetQuota });
  if (!RELEASED_STATUSES.includes(fields.status)) return;
  await claims(tx).deleteOne({ _id });
  await offerFreedTime(tx, fields, `${_id}/${fields.version}`);
}

export interface ChangeRequest {
  id: string;
  actor: Actor;
  /** The version that the client expects, from the `If-Match` header. */
  ifMatch: number | undefined;
}

/**
 * Loads a booking in the transaction that changes it, and checks the actor's permission and the expected version.
 * @throws NotFoundError, VersionMismatchError
 */
export async function loadForChange(
  tx: Tx<"booking">,
  { id, actor, ifMatch }: ChangeRequest,
  isAllowed: (booking: BookingDoc) => boolean = (booking) => canSee(actor, booking),
): Promise<BookingDoc> {
  const booking = await bookings(tx).findOne({ _id: id });
  if (!booking || !isAllowed(booking)) throw new NotFoundError("The booking");
  checkVersion(booking, ifMatch);
  return booking;
}
