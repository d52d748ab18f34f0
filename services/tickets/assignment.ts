/** The effects of a change of a ticket's assignee, in the same transaction. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { REASONS as SYSTEM_REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { assign } from "./edits.ts";
import { publishAssigned, publishUnassigned, type UnassignReason } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { loadActiveDuplicates, saveTicket, tickets } from "./repository.ts";
import { FINAL_STATUSES } from "./states.ts";
import { setTimers } from "./timers.ts";

/**
 * Publishes the event for an assignment by staff, sets the ticket's timers, and updates its duplicates.
 * @param after the ticket after the assignment, which must already be saved
 */
export async function handleAssignment(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  isBulk = false,
): Promise<void> {
  if (after.assigneeId !== null)
    publishAssigned(tx, after, after.assigneeId, actorId, { isBulk });
  else if (before.assigneeId !== null)
    publishUnassigned(tx, after, before.assigneeId, actorId, "by_staff", isBulk);
  await setTimers(tx, after);
  await copyAssigneeToDuplicates(tx, after, actorId);
}

/**
 * Gives the duplicates their main ticket's assignee and team. No event is published, because the assignee gets only one
 * task, and webhooks would report each duplicate as another one.
 */
export async function copyAssigneeToDuplicates(
  tx: Tx<"tickets">,
  { _id, assigneeId, teamId }: TicketDoc,
  actorId: string,
): Promise<void> {
  for (const duplicate of await loadActiveDuplicates(tx, _id)) {
    if (duplicate.assigneeId === assigneeId && duplicate.teamId === teamId) continue;
    const updatedDuplicate = revise(duplicate, tx.now, { assigneeId, teamId });
    await saveTicket(tx, duplicate, updatedDuplicate, { actorId });
  }
}

const HISTORY_REASONS: Readonly<Record<UnassignReason, string | undefined>> = {
  by_staff: undefined,
  role_ended: SYSTEM_REASONS.assigneeLeft,
  account_deleted: SYSTEM_REASONS.assigneeDeleted,
};

/**
 * Unassigns the unfinished tickets of a person who has stopped working in the building. Otherwise those tickets would
 * look as if somebody were handling them.
 */
export async function unassignTickets(
  tx: Tx<"tickets">,
  userId: string,
  where: Filter<TicketDoc>,
  cause: { actorId: string; reason: UnassignReason },
): Promise<void> {
  const filter = { ...where, assigneeId: userId, status: { $nin: [...FINAL_STATUSES] } };
  for (const ticket of await tickets(tx).find(filter).toArray()) {
    const after = assign(ticket, null, tx.now);
    await saveTicket(tx, ticket, after, {
      actorId: cause.actorId,
      reason: HISTORY_REASONS[cause.reason],
    });
    if (!ticket.mergedInto)
      publishUnassigned(tx, after, userId, cause.actorId, cause.reason, true);
  }
}
