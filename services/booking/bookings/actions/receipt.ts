import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { bookings } from "../../repository.ts";

export const receipt = implement(
  "booking.receipt",
  async ({ params: { id }, store: { db } }) => {
    const booking = await bookings(db).findOne({ _id: id });
    if (!booking) throw new NotFoundError("The booking");
    const { resourceName, from, to, bookedTo = to, status } = booking;
    return { resourceName, from: from.toISOString(), to: bookedTo.toISOString(), status };
  },
);
