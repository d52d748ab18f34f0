/**
 * The rules for a reporter who has moved out. They keep the earlier conversation and the ticket's status. Of what others
 * write later, they read only what staff address to them, because it may say who is at home, or where the key is.
 */
import { type Actor, isPerson, isStaffOf } from "#shared/actor";
import type { HistoryDoc } from "./history.ts";
import type { TicketDoc } from "./model.ts";

type Reader = Actor | null | undefined;

/** Returns true if the reader is the ticket's reporter, and is not on the staff. An unknown reader counts too. */
const isOnlyReporter = (reader: Reader, ticket: TicketDoc): boolean =>
  !reader ||
  (isPerson(reader, ticket.reporterId) && !isStaffOf(reader, ticket.buildingId));

export const isFormerReporter = (reader: Reader, ticket: TicketDoc): boolean =>
  ticket.reporterLeft && isOnlyReporter(reader, ticket);

/** Returns when the ticket's reporter moved out, or undefined if they have not. */
export const getLeavingTime = (ticket: TicketDoc): Date | undefined =>
  (ticket.reporterLeft && ticket.reporterId && ticket.reporterLeftAt) || undefined;

/** Returns the periods whose texts are kept from the reader. The last one has no end while the reporter is away. */
function listAbsences(reader: Reader, ticket: TicketDoc): { from: Date; to?: Date }[] {
  if (!isOnlyReporter(reader, ticket)) return [];
  const from = getLeavingTime(ticket);
  return [...(ticket.absences ?? []), ...(from ? [{ from }] : [])];
}

const wasAway = (reader: Reader, ticket: TicketDoc, time: Date): boolean =>
  listAbsences(reader, ticket).some(({ from, to }) => time > from && (!to || time < to));

/** Returns the filter that leaves out the comments and attachments that the reader must not see as a former reporter. */
export function buildReporterFilter(
  tickets: readonly TicketDoc[],
  reader?: Actor,
): object {
  const $nor = tickets.flatMap((ticket) =>
    listAbsences(reader, ticket).map(({ from, to }) => ({
      ticketId: ticket._id,
      createdAt: { $gt: from, ...(to && { $lt: to }) },
      authorId: { $ne: ticket.reporterId },
      uploaderId: { $ne: ticket.reporterId },
      toFormerReporter: { $ne: true },
    })),
  );
  return $nor.length > 0 ? { $nor } : {};
}

/** Returns the ticket without the visit and the texts that the reader must not see. */
export const redactTicket = (ticket: TicketDoc, reader: Reader): TicketDoc => ({
  ...ticket,
  ...(isFormerReporter(reader, ticket) && { visitAt: null, incident: null }),
  ...(wasAway(reader, ticket, ticket.stepAt) && { reason: null, resolution: null }),
  // A resolution outlasts the step that has set it.
  ...(wasAway(reader, ticket, ticket.sla.solution.metAt ?? ticket.stepAt) && {
    resolution: null,
  }),
});

/** Returns the history entry without the visit and the texts that the reader must not see. */
export function redactHistoryEntry(
  entry: HistoryDoc,
  ticket: TicketDoc,
  reader: Actor,
): HistoryDoc {
  const isHidden = wasAway(reader, ticket, entry.at);
  const hiddenFields = isHidden ? ["visitAt", "resolution", "incident"] : [];
  if (isFormerReporter(reader, ticket)) hiddenFields.push("visitAt");
  const hidesReplaced =
    (ticket.absences?.length ?? 0) > 0 && isOnlyReporter(reader, ticket);
  return {
    ...entry,
    reason: isHidden && entry.actorId !== ticket.reporterId ? null : entry.reason,
    changes: entry.changes
      .filter(({ field }) => !hiddenFields.includes(field))
      // A resolution that is replaced after the return may have been written during the absence.
      .map((change) =>
        hidesReplaced && change.field === "resolution"
          ? { ...change, from: null }
          : change,
      ),
  };
}
