import type { Tx } from "#backbone";
import { findActiveDanger } from "../danger.ts";
import { prioritise } from "../edits.ts";
import { publishUpdated } from "../events.ts";
import type { ChangeCause } from "../history.ts";
import type { TicketDoc } from "../model.ts";
import { loadActiveDuplicates, saveTicket } from "../repository.ts";

/**
 * Lowers the priority of a main ticket's urgent duplicates to its own new priority, because they report the same
 * problem. A duplicate with a danger follows only a false alarm.
 */
export async function lowerDuplicates(
  tx: Tx<"tickets">,
  { _id, priority }: TicketDoc,
  cause: ChangeCause,
  { isFalseAlarm = false } = {},
): Promise<void> {
  for (const before of await loadActiveDuplicates(tx, _id)) {
    if (before.priority !== "urgent" || (findActiveDanger(before) && !isFalseAlarm))
      continue;
    const after = prioritise(before, priority, tx.now);
    await saveTicket(tx, before, after, cause);
    publishUpdated(tx, after, cause.actorId);
  }
}
