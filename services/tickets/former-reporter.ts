/**
 * The rules for a reporter who has moved out. They keep the earlier conversation and the ticket's status. Of what others
 * write later, they read only what staff address to them, because it may say who is at home, or where the key is.
 */
import { type Actor, isPerson, isStaffOf } from "#shared/actor";
import type { HistoryDoc } from "./history.ts";
import type { TicketDoc } from "./model.ts";

/** Returns true if the reader is the ticket's reporter, has moved out, and is not on the staff. An unknown reader counts too. */
export const isFormerReporter = (
  reader: Actor | null | undefined,
  ticket: TicketDoc,
): boolean =>
  ticket.reporterLeft &&
  (!reader ||
    (isPerson(reader, ticket.reporterId) && !isStaffOf(reader, ticket.buildingId)));

/**
 * Returns when the ticket's reporter moved out, or undefined if they have not. Release 1.9.0 has stored only the time of
 * its last check, which ran at the move-out.
 */
export const getLeavingTime = (ticket: TicketDoc): Date | undefined =>
  ticket.reporterLeft && ticket.reporterId
    ? (ticket.reporterLeftAt ?? ticket.residencyCheckedAt)
    : undefined;

export function isAfterLeaving(ticket: TicketDoc, time: Date): boolean {
  const leftAt = getLeavingTime(ticket);
  return leftAt !== undefined && time > leftAt;
}

/** Returns the filter that leaves out the comments and attachments that these tickets' reporters must not read. */
export function buildReporterFilter(tickets: readonly TicketDoc[]): object {
  const $nor = tickets.filter(getLeavingTime).map((ticket) => ({
    ticketId: ticket._id,
    createdAt: { $gt: getLeavingTime(ticket) },
    authorId: { $ne: ticket.reporterId },
    uploaderId: { $ne: ticket.reporterId },
    toFormerReporter: { $ne: true },
  }));
  return $nor.length > 0 ? { $nor } : {};
}

/** Returns the ticket without the visit and the texts that the reader must not see. */
export function redactTicket(
  ticket: TicketDoc,
  reader: Actor | null | undefined,
): TicketDoc {
  if (!isFormerReporter(reader, ticket)) return ticket;
  return {
    ...ticket,
    visitAt: null,
    incident: null,
    ...(isAfterLeaving(ticket, ticket.stepAt) && { reason: null, resolution: null }),
  };
}

/** Returns the history entry without the visit and the texts that the reader must not see. */
export function redactHistoryEntry(
  entry: HistoryDoc,
  ticket: TicketDoc,
  reader: Actor,
): HistoryDoc {
  if (!isFormerReporter(reader, ticket)) return entry;
  const isLater = isAfterLeaving(ticket, entry.at);
  const hiddenFields = isLater ? ["visitAt", "resolution", "incident"] : ["visitAt"];
  return {
    ...entry,
    reason: isLater && entry.actorId !== ticket.reporterId ? null : entry.reason,
    changes: entry.changes.filter(({ field }) => !hiddenFields.includes(field)),
  };
}
