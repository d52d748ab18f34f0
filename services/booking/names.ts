/** Loads the display names of the people, units and buildings that bookings refer to. */

import type { Actor } from "#shared/actor";
import { loadNames, type NameContext, type Names } from "#shared/directory/names";
import type { BookingDoc } from "./model.ts";
import { findBooking } from "./repository.ts";

type BookingRefs = Pick<BookingDoc, "userId" | "unitId" | "buildingId" | "bookedBy">;

export const loadBookingNames = (
  context: NameContext,
  bookings: readonly BookingRefs[],
): Promise<Names> =>
  loadNames(context, {
    people: bookings.flatMap(({ userId, bookedBy }) => [userId, bookedBy]),
    units: bookings.map(({ unitId }) => unitId),
    buildings: bookings.map(({ buildingId }) => buildingId),
  });

/**
 * Loads the display names for one booking. Call it before the transaction starts, because it may call other services,
 * which a transaction must not do.
 * @throws NotFoundError if the booking doesn't exist, or the actor may not see it
 */
export async function loadNamesByBookingId(
  context: NameContext & { readonly actor: Actor },
  id: string,
): Promise<Names> {
  return loadBookingNames(context, [
    await findBooking(context.store.db, id, context.actor),
  ]);
}
