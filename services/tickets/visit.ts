/** The time at which the staff come for a ticket. The reporters of its duplicates wait for the same visit. */
import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import { publishUpdated } from "./events.ts";
import { hasOtherVisit, type TicketDoc } from "./model.ts";
import { loadFollowers, saveTicket } from "./repository.ts";

/** Gives a changed visit time to the ticket's duplicates. @param after the ticket as saved */
export async function shareVisit(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
): Promise<void> {
  if (!hasOtherVisit(before, after)) return;
  for (const follower of await loadFollowers(tx, after._id)) {
    if (!hasOtherVisit(follower, after)) continue;
    const changed = revise(follower, tx.now, { visitAt: after.visitAt ?? null });
    await saveTicket(tx, follower, changed, { actorId });
    publishUpdated(tx, changed, actorId, follower);
  }
}
