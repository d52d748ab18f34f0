import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type BookingDoc, computeQuotaWeek, toBooker } from "../../model.ts";
import {
  bookings,
  buildOverlapFilter,
  claims,
  findBooking,
  findResource,
} from "../../repository.ts";
import {
  computeAvailability,
  parseRange,
  type Range,
  type Reservation,
  widenRange,
} from "../availability.ts";
import type { BookableResourceDoc } from "../resource.ts";

export const availability = implement(
  "booking.availability",
  async ({ params, actor, store, now }) => {
    const resource = await findResource(store.db, params.id, actor);
    const range = parseRange(params, resource.timeZone, now);
    const movedBooking = params.movedBookingId
      ? await findBooking(store.db, params.movedBookingId, actor)
      : undefined;
    if (movedBooking && movedBooking.resourceId !== resource._id)
      throw new NotFoundError("The booking");
    const [reservations, isQuotaUsed] = await Promise.all([
      findReservations(store.db, resource, widenRange(resource, range), movedBooking),
      loadQuotaCheck(store.db, resource, actor, range, movedBooking),
    ]);
    const days = computeAvailability(resource, {
      ...range,
      now,
      reservations,
      isQuotaUsed,
    });
    return { resourceId: resource._id, timeZone: resource.timeZone, days };
  },
);

/**
 * Loads the resource's reserved times in the range, except that of the booking that is being moved. The field `slots`,
 * a long array with one number for every five minutes, is left out because only the times are needed.
 */
const findReservations = (
  db: Db,
  { _id }: BookableResourceDoc,
  { from, to }: Range,
  movedBooking?: BookingDoc,
): Promise<Reservation[]> =>
  claims(db)
    .find(
      {
        ...buildOverlapFilter(_id, new Date(from), new Date(to)),
        ...(movedBooking && { _id: { $ne: movedBooking._id } }),
      },
      {
        projection: { _id: 0, slots: 0, resourceId: 0 },
      },
    )
    .toArray();

/**
 * Returns a function that tells whether the weekly quota is used up at a given time. It checks the caller's quota or,
 * if a booking is being moved, the quota of that booking's owner.
 */
async function loadQuotaCheck(
  db: Db,
  resource: BookableResourceDoc,
  actor: Actor,
  { from, to }: Range,
  movedBooking?: BookingDoc,
) {
  const { quotaPerWeek } = resource;
  const booker = toBooker(actor, resource.buildingId);
  const isExempt = movedBooking ? movedBooking.quota === undefined : booker.isStaff;
  if (quotaPerWeek === null || isExempt) return () => false;
  const getQuotaPrefix = (time: number): string =>
    computeQuotaWeek(resource, movedBooking ?? booker, new Date(time)).prefix;
  const keyRange = { $gte: getQuotaPrefix(from), $lt: `${getQuotaPrefix(to)}:` };
  const countedBookings = await bookings(db)
    .find({ quota: keyRange }, { projection: { quota: 1 } })
    .toArray();
  const quotaKeys = countedBookings.map(({ quota }) => quota as string);
  return (time: number) =>
    !movedBooking?.quota?.startsWith(getQuotaPrefix(time)) &&
    quotaKeys.filter((key) => key.startsWith(getQuotaPrefix(time))).length >=
      quotaPerWeek;
}
