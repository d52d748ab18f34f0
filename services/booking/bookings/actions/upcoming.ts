import { implement } from "#shared/domain/implement";
import { bookings } from "../../repository.ts";
import { toShift } from "../../resources/time-zone.ts";

export const upcoming = implement(
  "booking.upcoming",
  async ({ params: { buildingId }, store: { db }, now }) => ({
    bookings: await bookings(db).countDocuments({ buildingId, ...toShift(now) }),
  }),
);
