/** The steps that actions share when they change a booking's status. */

import type { Store, Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { NameContext } from "#shared/directory/names";
import { publishStatusChange } from "../events.ts";
import { type BookingDoc, viewBooking } from "../model.ts";
import { loadNamesByBookingId } from "../names.ts";
import { loadForChange, saveBooking } from "../repository.ts";
import { retryOnConflict } from "./reserve.ts";
import { setTimer } from "./timers.ts";

interface Caller extends NameContext {
  actor: Actor;
  store: Store<"booking">;
  ifMatch: number | undefined;
}

export interface BookingChange {
  id: string;
  /**
   * Decides whether the caller may change the booking. If not, the response is 404. By default, everybody who can see
   * the booking may change it.
   */
  isAllowed?: (booking: BookingDoc) => boolean;
  decide: (booking: BookingDoc, now: Date) => BookingDoc;
  /** Makes further writes in the same transaction, after the booking has been saved. */
  afterSave?: (tx: Tx<"booking">, before: BookingDoc, after: BookingDoc) => Promise<void>;
}

/**
 * Loads the booking, applies `decide`, saves the result, and publishes its events in one transaction.
 * @throws NotFoundError, VersionMismatchError, and the errors of `decide`
 */
export async function changeBooking(
  caller: Caller,
  { id, isAllowed, decide, afterSave }: BookingChange,
) {
  const { actor, store, ifMatch } = caller;
  const names = await loadNamesByBookingId(caller, id);
  return retryOnConflict(store, async (tx) => {
    const before = await loadForChange(tx, { id, actor, ifMatch }, isAllowed);
    const after = decide(before, tx.now);
    await saveBooking(tx, after);
    publishStatusChange(tx, before, after, actor.userId);
    await setTimer(tx, after);
    await afterSave?.(tx, before, after);
    return viewBooking(after, names);
  });
}
