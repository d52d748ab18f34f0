/** Cancels bookings on behalf of the system, for example when a resident moves out. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { publishStatusChange } from "../events.ts";
import { ACTIVE_STATUSES, type BookingDoc } from "../model.ts";
import { bookings, saveBooking } from "../repository.ts";
import { applyCancellation } from "./decisions.ts";
import { SYSTEM_ACTOR, setTimer } from "./timers.ts";

/**
 * Cancels all active bookings that match the filter. Each is refunded according to its cancellation policy.
 * @param isCancelledByBuilding true if the building is responsible for the cancellation, so that the full price is
 * refunded
 */
export async function cancelMatchingBookings(
  tx: Tx<"booking">,
  filter: Filter<BookingDoc>,
  reason: string,
  isCancelledByBuilding = false,
): Promise<void> {
  const activeFilter = { ...filter, status: { $in: [...ACTIVE_STATUSES] } };
  const activeBookings = await bookings(tx).find(activeFilter).toArray();
  for (const before of activeBookings) {
    const after = applyCancellation(before, reason, isCancelledByBuilding, tx.now);
    await saveBooking(tx, after);
    publishStatusChange(tx, before, after, SYSTEM_ACTOR, activeBookings.length > 1);
    await setTimer(tx, after);
  }
}
