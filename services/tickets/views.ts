/** Converts stored tickets and comments to the form in which the API returns them. */

import Type from "typebox";
import type { Tx } from "#backbone";
import type { Names } from "#shared/directory/names";
import { translateReason } from "#shared/reasons";
import { viewOf } from "#shared/view";
import { chooseWork } from "./contractor.ts";
import { viewDanger, viewDeniedDanger } from "./danger.ts";
import { getLeavingTime, redactTicket } from "./former-reporter.ts";
import { loadDuplicateJobs } from "./merging/duplicate-jobs.ts";
import type { CommentDoc, TicketDoc } from "./model.ts";
import { CommentSchema, DuplicateSchema, TicketSchema } from "./schemas.ts";
import { CLOCKS } from "./sla.ts";

/**
 * Only lists add `awaitsReply` to a ticket. The flag changes without a new version, so a single ticket's ETag would not
 * reflect it.
 */
const TicketWithoutReplyFlag = Type.Omit(TicketSchema, ["awaitsReply"]);

const viewWholeTicket = viewOf(
  TicketWithoutReplyFlag,
  (ticket: TicketDoc, names: Names, duplicates: readonly TicketDoc[]) => ({
    buildingName: names.place(ticket.buildingId),
    unitName: names.place(ticket.unitId),
    reporterName: names.person(ticket.reporterId),
    reasonText: translateReason(ticket.reason, names.locale),
    recordedByName: ticket.recordedById ? names.person(ticket.recordedById) : null,
    isForBuilding: ticket.isForBuilding ?? false,
    teamName: ticket.teamId ? names.place(ticket.teamId) : null,
    assigneeName: ticket.assigneeId && names.person(ticket.assigneeId),
    dueAt: ticket.sla.solution.dueAt.toISOString(),
    sla: CLOCKS.map((clock) => {
      const { dueAt, leftMs, metAt, breachedAt, earlierBreaches } = ticket.sla[clock];
      return {
        clock,
        dueAt: dueAt.toISOString(),
        paused: leftMs !== null && !metAt,
        metAt: metAt?.toISOString() ?? null,
        breachedAt: breachedAt?.toISOString() ?? null,
        ...(earlierBreaches && {
          earlierBreaches: earlierBreaches.map((time) => time.toISOString()),
        }),
      };
    }),
    visitAt: ticket.visitAt?.toISOString() ?? null,
    jobId: chooseWork([ticket, ...duplicates])?.jobId ?? null,
    danger: viewDanger(ticket, names.locale),
    ...viewDeniedDanger(ticket, names.locale),
  }),
);

/** @param duplicates the ticket's duplicates that have a marketplace job, because a main ticket shows those jobs too */
export const viewTicket = (
  ticket: TicketDoc,
  names: Names,
  duplicates: readonly TicketDoc[] = [],
) => viewWholeTicket(redactTicket(ticket, names.reader), names, duplicates);

/** Returns the view of a ticket that the transaction has changed. */
export const loadTicketView = async (
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  names: Names,
) => viewTicket(ticket, names, (await loadDuplicateJobs(tx, [ticket])).get(ticket._id));

export const viewDuplicate = viewOf(DuplicateSchema, (doc: TicketDoc, names: Names) => ({
  unitName: names.place(doc.unitId),
  reporterName: names.person(doc.reporterId),
  reporterLeft: getLeavingTime(doc) !== undefined,
  ...viewDeniedDanger(doc, names.locale),
}));

export const viewComment = viewOf(CommentSchema, (doc: CommentDoc, names: Names) => ({
  authorName: names.person(doc.authorId),
  ...viewDeniedDanger(doc, names.locale),
}));
