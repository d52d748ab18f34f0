import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, DAY_S, NotFoundError } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { type Actor, belongsTo } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { ClaimDoc } from "./bookings/claims.ts";
import { CurrencyDiffersError, ResourceInactiveError } from "./errors.ts";
import type { FeedDoc } from "./feeds/feed.ts";
import { type BookingDoc, canSee, RELEASED } from "./model.ts";
import type { BookableDoc } from "./resources/resource.ts";
import { offerFreed, waiting } from "./waiting/freed.ts";

export const RESOURCES = "resources";
export const BOOKINGS = "bookings";
export const FEEDS = "feeds";
export const resources = declareCollection<BookableDoc>(RESOURCES);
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
    waiting(db).createIndexes([
      { key: { open: 1 }, unique: true, sparse: true },
      { key: { resourceId: 1, status: 1, _id: 1 } },
      { key: { userId: 1, _id: -1 } },
    ]),
    feeds(db).createIndexes([
      { key: { tokenHash: 1 }, unique: true },
      { key: { userId: 1, _id: -1 } },
    ]),
    makeIndexes(claims(db), [
      // Ensures that no period of a place is claimed twice.
      { key: { resourceId: 1, slots: 1 }, unique: true },
      { key: { resourceId: 1, to: 1 } },
      // Deletes claims of past bookings.
      { key: { to: 1 }, expireAfterSeconds: DAY_S },
    ]),
  ]);
}

/** Residents and staff of the building. */
export const seesResources = (actor: Actor, buildingId: string): boolean =>
  belongsTo(actor, buildingId);

/** @throws NotFoundError, also if the actor may not see it */
export async function findResource(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BookableDoc> {
  const resource = await resources(db).findOne({ _id: id });
  if (!resource || !seesResources(actor, resource.buildingId))
    throw new NotFoundError("The resource");
  return resource;
}

/** @throws NotFoundError, also if the actor may not see it; ResourceInactiveError */
export async function findBookable(
  db: Db,
  id: string,
  actor: Actor,
): Promise<BookableDoc> {
  const resource = await findResource(db, id, actor);
  if (resource.status !== "active") throw new ResourceInactiveError();
  return resource;
}

/** @throws NotFoundError, also if the actor may not see it */
export async function findBooking(db: Db, id: string, actor: Actor): Promise<BookingDoc> {
  const booking = await bookings(db).findOne({ _id: id });
  if (!booking || !canSee(actor, booking)) throw new NotFoundError("The booking");
  return booking;
}

/** Call it in the transaction that writes the resource. @throws CurrencyDiffersError */
export async function checkCurrency(
  tx: Tx<"booking">,
  { _id, buildingId, price, currency }: BookableDoc,
): Promise<void> {
  if (price === 0) return;
  const others = {
    buildingId,
    price: { $gt: 0 },
    currency: { $ne: currency },
    _id: { $ne: _id },
  };
  const other = await resources(tx).findOne(others, { projection: { currency: 1 } });
  if (other) throw new CurrencyDiffersError(other.currency);
}

/** Claims that overlap the period. */
export const claimsWithin = (
  resourceId: string,
  from: Date,
  to: Date,
): Filter<ClaimDoc> => ({
  resourceId,
  to: { $gt: from },
  from: { $lt: to },
});

/** Saves a booking. If it has ended, its time is released and offered to the waiting list. */
export async function saveBooking(
  tx: Tx<"booking">,
  { _id, ...fields }: BookingDoc,
): Promise<void> {
  const freed = fields.quota === undefined && { $unset: { quota: "" as const } };
  await bookings(tx).updateOne({ _id }, { $set: fields, ...freed });
  if (!RELEASED.includes(fields.status)) return;
  await claims(tx).deleteOne({ _id });
  await offerFreed(tx, fields, `${_id}/${fields.version}`);
}

export interface ChangeRequest {
  id: string;
  actor: Actor;
  /** From `If-Match`. */
  ifMatch: number | undefined;
}

/** @throws NotFoundError, VersionMismatchError */
export async function readForChange(
  tx: Tx<"booking">,
  { id, actor, ifMatch }: ChangeRequest,
  allowed: (booking: BookingDoc) => boolean = (booking) => canSee(actor, booking),
): Promise<BookingDoc> {
  const booking = await bookings(tx).findOne({ _id: id });
  if (!booking || !allowed(booking)) throw new NotFoundError("The booking");
  checkVersion(booking, ifMatch);
  return booking;
}
