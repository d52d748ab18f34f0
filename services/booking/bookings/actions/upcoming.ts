import { implement } from "#shared/domain/implement";
import { bookings } from "../../repository.ts";
import { buildUnfinishedFilter } from "../../resources/time-zone.ts";

export const upcoming = implement(
  "booking.upcoming",
  async ({ params: { buildingId }, store: { db }, now }) => ({
    bookings: await bookings(db).countDocuments({
      buildingId,
      ...buildUnfinishedFilter(now),
    }),
  }),
);
