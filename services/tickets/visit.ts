/**
 * Keeps the time of the staff's visit the same on a main ticket and its duplicates, and reports a cancelled visit,
 * because all reporters wait for that visit.
 */
import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import { getUnfinishedIndexName, UNFINISHED_STATUSES } from "./desk/indexes.ts";
import { hasDifferentVisit } from "./edits.ts";
import { publishUpdated } from "./events.ts";
import { lacksResident, type TicketDoc } from "./model.ts";
import { loadActiveDuplicates, saveTicket, tickets } from "./repository.ts";

/**
 * Copies the main ticket's visit time to its duplicates, if that time has changed.
 * @param after the main ticket after the change, which must already be saved
 */
export async function copyVisitToDuplicates(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
): Promise<void> {
  if (!hasDifferentVisit(before, after)) return;
  for (const duplicate of await loadActiveDuplicates(tx, after._id)) {
    if (!hasDifferentVisit(duplicate, after)) continue;
    const updatedDuplicate = revise(duplicate, tx.now, {
      visitAt: after.visitAt ?? null,
    });
    await saveTicket(tx, duplicate, updatedDuplicate, { actorId });
    publishUpdated(tx, updatedDuplicate, actorId, duplicate);
  }
}

/** Tells a unit's new resident of the visits that were planned there before, for tickets that the resident can't read. */
export async function announceVisits(
  tx: Tx<"tickets">,
  { userId, buildingId, unitId }: { userId: string; buildingId: string; unitId: string },
): Promise<void> {
  const visitedTickets = await tickets(tx)
    .find(
      {
        buildingId,
        unitId,
        // MongoDB scans the whole partial index, unless the query repeats its filter.
        status: { $in: [...UNFINISHED_STATUSES], $ne: "resolved" },
        visitAt: { $gt: tx.now },
      },
      { hint: getUnfinishedIndexName("created") },
    )
    .toArray();
  for (const ticket of visitedTickets)
    if (ticket.visitAt && lacksResident(ticket))
      publishUpdated(tx, ticket, "system:tickets", ticket, {
        newResident: { userId, visitAt: ticket.visitAt.toISOString() },
      });
}

export const hasLostVisit = (before: TicketDoc, after: TicketDoc): boolean =>
  Boolean(before.visitAt) && !after.visitAt;

/**
 * Publishes `ticket.updated` if a change of status has cancelled the visit. The visit of a resolved ticket is not
 * reported as cancelled, because the work is done.
 */
export function publishCancelledVisit(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
): void {
  const isResolved = before.status === "resolved" || after.status === "resolved";
  if (hasLostVisit(before, after) && !isResolved)
    publishUpdated(tx, after, actorId, before);
}
