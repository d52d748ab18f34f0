import { implement } from "#shared/domain/implement";
import { viewBooking } from "../model.ts";
import { namesOfBookings } from "../names.ts";
import { bookings } from "../repository.ts";
import { waiting } from "../waiting/freed.ts";
import { viewWaiting } from "../waiting/waitlist-entry.ts";

export const exportPerson = implement("booking.exportPerson", async (context) => {
  const { userId } = context.params;
  const { db } = context.store;
  const own = await bookings(db).find({ userId }).sort({ _id: 1 }).toArray();
  const names = await namesOfBookings(context, own);
  const waited = await waiting(db).find({ userId }).sort({ _id: 1 }).toArray();
  return {
    bookings: own.map((booking) => viewBooking(booking, names)),
    waiting: waited.map(viewWaiting),
  };
});
