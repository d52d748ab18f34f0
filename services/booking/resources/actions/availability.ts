import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type BookingDoc, bookerOf, quotaWeek } from "../../model.ts";
import {
  bookings,
  claims,
  claimsWithin,
  findBooking,
  findResource,
} from "../../repository.ts";
import {
  availabilityOf,
  type Range,
  rangeOf,
  type Taken,
  widened,
} from "../availability.ts";
import type { BookableDoc } from "../resource.ts";

export const availability = implement(
  "booking.availability",
  async ({ params, actor, store, now }) => {
    const resource = await findResource(store.db, params.id, actor);
    const range = rangeOf(params, resource.timeZone, now);
    const moved = params.movedBookingId
      ? await findBooking(store.db, params.movedBookingId, actor)
      : undefined;
    if (moved && moved.resourceId !== resource._id)
      throw new NotFoundError("The booking");
    const [taken, isQuotaUsed] = await Promise.all([
      findTaken(store.db, resource, widened(resource, range), moved),
      quotaOf(store.db, resource, actor, range, moved),
    ]);
    const days = availabilityOf(resource, { ...range, now, taken, isQuotaUsed });
    return { resourceId: resource._id, timeZone: resource.timeZone, days };
  },
);

/** The claims themselves are not needed. */
const findTaken = (
  db: Db,
  { _id }: BookableDoc,
  { from, to }: Range,
  moved?: BookingDoc,
): Promise<Taken[]> =>
  claims(db)
    .find(
      {
        ...claimsWithin(_id, new Date(from), new Date(to)),
        ...(moved && { _id: { $ne: moved._id } }),
      },
      {
        projection: { _id: 0, slots: 0, resourceId: 0 },
      },
    )
    .toArray();

/** The weeks in which the quota is used up: the caller's, or that for which the moved booking counts. */
async function quotaOf(
  db: Db,
  resource: BookableDoc,
  actor: Actor,
  { from, to }: Range,
  moved?: BookingDoc,
) {
  const { quotaPerWeek } = resource;
  const booker = bookerOf(actor, resource.buildingId);
  const isExempt = moved ? moved.quota === undefined : booker.staff;
  if (quotaPerWeek === null || isExempt) return () => false;
  const prefixOf = (time: number): string =>
    quotaWeek(resource, moved ?? booker, new Date(time)).prefix;
  const between = { $gte: prefixOf(from), $lt: `${prefixOf(to)}:` };
  const counted = await bookings(db)
    .find({ quota: between }, { projection: { quota: 1 } })
    .toArray();
  const numbers = counted.map(({ quota }) => quota as string);
  return (time: number) =>
    !moved?.quota?.startsWith(prefixOf(time)) &&
    numbers.filter((one) => one.startsWith(prefixOf(time))).length >= quotaPerWeek;
}
