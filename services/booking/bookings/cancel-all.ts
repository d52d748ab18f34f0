/** Cancels bookings automatically. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { publishStep } from "../events.ts";
import { type BookingDoc, LIVE } from "../model.ts";
import { bookings, saveBooking } from "../repository.ts";
import { drop } from "./decisions.ts";
import { SYSTEM, setTimer } from "./timers.ts";

/**
 * Cancels all active bookings that match the filter, with refunds according to their policies.
 * @param byHouse the building cancels them, so everything is refunded
 */
export async function cancelAll(
  tx: Tx<"booking">,
  filter: Filter<BookingDoc>,
  reason: string,
  byHouse = false,
): Promise<void> {
  const live = { ...filter, status: { $in: [...LIVE] } };
  const found = await bookings(tx).find(live).toArray();
  for (const before of found) {
    const after = drop(before, reason, byHouse, tx.now);
    await saveBooking(tx, after);
    publishStep(tx, before, after, SYSTEM, found.length > 1);
    await setTimer(tx, after);
  }
}
