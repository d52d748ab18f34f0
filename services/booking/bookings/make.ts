/** Creates a booking with its events and timers in the transaction that claims the time. */
import type { Tx } from "#backbone";
import { publishCreated } from "../events.ts";
import type { Booker, BookingDoc } from "../model.ts";
import { bookings } from "../repository.ts";
import type { BookableDoc } from "../resources/resource.ts";
import { claimSpan, takeQuota } from "./book.ts";
import { newBooking } from "./decisions.ts";
import type { BookedSpan } from "./period.ts";
import { setTimer } from "./timers.ts";

export interface Wanted {
  id: string;
  resource: BookableDoc;
  booker: Booker;
  span: BookedSpan;
  seriesId?: string;
}

/** @throws SlotTakenError, QuotaReachedError */
export async function makeBooking(
  tx: Tx<"booking">,
  { id, resource, booker, span, seriesId }: Wanted,
) {
  // First, so that a conflicting request fails quickly.
  await claimSpan(tx, id, resource, span);
  const made = {
    ...newBooking(id, resource, booker, span, tx.now),
    ...(seriesId !== undefined && { seriesId }),
  };
  const counts = resource.quotaPerWeek !== null && !booker.staff;
  const booking: BookingDoc = {
    ...made,
    ...(counts && { quota: await takeQuota(tx, resource, made) }),
  };
  await bookings(tx).insertOne(booking);
  publishCreated(tx, booking, booker.userId);
  await setTimer(tx, booking);
  return booking;
}
