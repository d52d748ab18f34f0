/** Names of the people and places in bookings. */

import type { Actor } from "#shared/actor";
import { type Asking, type Names, namesOf } from "#shared/directory/names";
import type { BookingDoc } from "./model.ts";
import { findBooking } from "./repository.ts";

type Named = Pick<BookingDoc, "userId" | "unitId" | "buildingId" | "bookedBy">;

export const namesOfBookings = (
  context: Asking,
  bookings: readonly Named[],
): Promise<Names> =>
  namesOf(context, {
    people: bookings.flatMap(({ userId, bookedBy }) => [userId, bookedBy]),
    units: bookings.map(({ unitId }) => unitId),
    buildings: bookings.map(({ buildingId }) => buildingId),
  });

/** Loads the names before a command's transaction, in which no other service may be called. @throws NotFoundError */
export async function namesBefore(
  context: Asking & { readonly actor: Actor },
  id: string,
): Promise<Names> {
  return namesOfBookings(context, [
    await findBooking(context.store.db, id, context.actor),
  ]);
}
