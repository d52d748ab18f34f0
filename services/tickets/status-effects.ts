/**
 * The effects of a ticket's change of status, in the same transaction: it publishes events, sets timers, and gives the
 * duplicates the same status.
 */
import type { Tx } from "#backbone";
import { publishAssigned, publishStatusChange, publishUpdated } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { loadActiveDuplicates, saveTicket } from "./repository.ts";
import { FINAL_STATUSES } from "./states.ts";
import { findStandIns } from "./teams/team.ts";
import { setTimers } from "./timers.ts";
import { applyAutomaticChange, unmerge } from "./transitions.ts";
import { hasLostVisit, publishCancelledVisit } from "./visit.ts";

const SYSTEM_ACTOR_ID = "system:tickets";

interface Options {
  isBulk?: boolean;
  /**
   * True if the reporter made the change. The reason is then not copied to the duplicates, whose reporters must not
   * read it. If the reporter withdraws the ticket, the duplicates become separate tickets instead of being cancelled.
   */
  isByReporter?: boolean;
}

/**
 * Publishes the events for a change of status, sets the ticket's timers, and updates its duplicates.
 * @param after the ticket after the change, which must already be saved
 */
export async function handleStatusChange(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  { isBulk = false, isByReporter = false }: Options = {},
): Promise<void> {
  // A request to reopen the ticket leaves the status unchanged if a reported danger has already reopened it
  // automatically. Only `ticket.updated` is published then.
  if (after.status === before.status) return publishUpdated(tx, after, actorId);
  // A reopened ticket needs attention, so the team is notified if the assignee is away or there is none.
  const watcherIds = after.status === "open" ? await findStandIns(tx, after) : undefined;
  publishStatusChange(tx, before, after, actorId, watcherIds, isBulk);
  if (!isByReporter) publishCancelledVisit(tx, before, after, actorId);
  await setTimers(tx, after);
  const isWithdrawal =
    isByReporter && before.status !== "resolved" && FINAL_STATUSES.includes(after.status);
  for (const duplicate of await loadActiveDuplicates(tx, after._id)) {
    if (isWithdrawal) {
      await separateDuplicate(tx, duplicate, after);
      continue;
    }
    const { status: to, reason, resolution, deferUntil } = after;
    const statusChange = {
      to,
      ...(reason && !isByReporter && { reason }),
      ...(resolution && { resolution }),
      ...(deferUntil && { deferUntil }),
      cancelVisit: hasLostVisit(before, after),
    };
    const updatedDuplicate = applyAutomaticChange(duplicate, statusChange, tx.now);
    await saveTicket(tx, duplicate, updatedDuplicate, { actorId });
    publishStatusChange(tx, duplicate, updatedDuplicate, actorId, undefined, isBulk);
    publishCancelledVisit(tx, duplicate, updatedDuplicate, actorId);
  }
}

/** Returns a duplicate to the desk after its main ticket was withdrawn, and tells the staff that its work goes on. */
async function separateDuplicate(
  tx: Tx<"tickets">,
  duplicate: TicketDoc,
  mainTicket: TicketDoc,
): Promise<void> {
  const ticket = await reactivateTicket(tx, duplicate, SYSTEM_ACTOR_ID);
  const { assigneeId } = ticket;
  await setTimers(tx, ticket);
  const visitAt =
    ticket.visitAt && ticket.visitAt > tx.now ? ticket.visitAt.toISOString() : null;
  const watcherIds = await findStandIns(tx, ticket);
  publishUpdated(tx, ticket, SYSTEM_ACTOR_ID, ticket, {
    separated: {
      mainNumber: mainTicket.number,
      assigneeId,
      visitAt,
      ...(watcherIds && { watcherIds }),
    },
  });
  if (assigneeId && visitAt)
    publishAssigned(tx, ticket, assigneeId, SYSTEM_ACTOR_ID, { isSeparated: true });
}

/**
 * Puts a ticket back into the staff's list of current work. A duplicate becomes a separate ticket, and a deferred or
 * resolved ticket is reopened.
 */
export async function reactivateTicket(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  actorId: string,
): Promise<TicketDoc> {
  const to = ticket.status === "in_progress" ? ticket.status : "open";
  if (to === ticket.status && !ticket.mergedInto) return ticket;
  const activeTicket = applyAutomaticChange(unmerge(ticket), { to }, tx.now);
  await saveTicket(tx, ticket, activeTicket, { actorId });
  if (to !== ticket.status) await handleStatusChange(tx, ticket, activeTicket, actorId);
  return activeTicket;
}
