/** Changes a booking: reads, decides, writes and publishes. */

import type { Store, Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { Asking } from "#shared/directory/names";
import { publishStep } from "../events.ts";
import { type BookingDoc, viewBooking } from "../model.ts";
import { namesBefore } from "../names.ts";
import { readForChange, saveBooking } from "../repository.ts";
import { retryOnConflict } from "./book.ts";
import { setTimer } from "./timers.ts";

interface Caller extends Asking {
  actor: Actor;
  store: Store<"booking">;
  ifMatch: number | undefined;
}

export interface Change {
  id: string;
  /** Default: everybody who can see it. For others it does not exist. */
  allowed?: (booking: BookingDoc) => boolean;
  decide: (booking: BookingDoc, now: Date) => BookingDoc;
  /** Further writes of the same transaction. */
  done?: (tx: Tx<"booking">, before: BookingDoc, after: BookingDoc) => Promise<void>;
}

/** @throws NotFoundError, VersionMismatchError, and the errors of `decide` */
export async function changeBooking(
  caller: Caller,
  { id, allowed, decide, done }: Change,
) {
  const { actor, store, ifMatch } = caller;
  const names = await namesBefore(caller, id);
  return retryOnConflict(store, async (tx) => {
    const before = await readForChange(tx, { id, actor, ifMatch }, allowed);
    const after = decide(before, tx.now);
    await saveBooking(tx, after);
    publishStep(tx, before, after, actor.userId);
    await setTimer(tx, after);
    await done?.(tx, before, after);
    return viewBooking(after, names);
  });
}
