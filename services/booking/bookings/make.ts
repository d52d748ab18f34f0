/** Creates a booking with its event and its timer, in the same transaction that reserves its time. */
import type { Tx } from "#backbone";
import { publishCreated } from "../events.ts";
import type { Booker, BookingDoc } from "../model.ts";
import { bookings } from "../repository.ts";
import type { BookableResourceDoc } from "../resources/resource.ts";
import { newBooking } from "./decisions.ts";
import type { BookedSpan } from "./period.ts";
import { findFreeQuotaKey, reserveTime } from "./reserve.ts";
import { setTimer } from "./timers.ts";

export interface BookingRequest {
  id: string;
  resource: BookableResourceDoc;
  booker: Booker;
  span: BookedSpan;
  seriesId?: string;
}

/**
 * Reserves the time and stores the new booking.
 * @throws SlotTakenError, QuotaReachedError
 */
export async function makeBooking(
  tx: Tx<"booking">,
  { id, resource, booker, span, seriesId }: BookingRequest,
) {
  // The time is reserved first, so that a conflicting request fails before it does any other work.
  await reserveTime(tx, id, resource, span);
  const draft = {
    ...newBooking(id, resource, booker, span, tx.now),
    ...(seriesId !== undefined && { seriesId }),
  };
  const countsForQuota = resource.quotaPerWeek !== null && !booker.isStaff;
  const booking: BookingDoc = {
    ...draft,
    ...(countsForQuota && { quota: await findFreeQuotaKey(tx, resource, draft) }),
  };
  bookings(tx).later.insertOne(booking);
  publishCreated(tx, booking, booker.userId);
  await setTimer(tx, booking);
  return booking;
}
