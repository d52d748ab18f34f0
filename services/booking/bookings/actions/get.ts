import { implement } from "#shared/domain/implement";
import { viewBooking } from "../../model.ts";
import { loadBookingNames } from "../../names.ts";
import { findBooking } from "../../repository.ts";

export const get = implement("booking.get", async (context) => {
  const { params, actor, store } = context;
  const booking = await findBooking(store.db, params.id, actor);
  return viewBooking(booking, await loadBookingNames(context, [booking]));
});
