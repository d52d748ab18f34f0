/** Converts tickets and comments to results. */

import Type from "typebox";
import type { Names } from "#shared/directory/names";
import { translateReason } from "#shared/reasons";
import { viewOf } from "#shared/view";
import { viewDanger, viewDenial } from "./danger.ts";
import { type CommentDoc, seesVisits, type TicketDoc } from "./model.ts";
import { CommentSchema, DuplicateSchema, TicketSchema } from "./schemas.ts";
import { CLOCKS } from "./sla.ts";
import { OVER } from "./states.ts";

/** The mark `awaitsReply` is added only by lists, because it changes without a new version, and so without a new ETag. */
const UnmarkedSchema = Type.Omit(TicketSchema, ["awaitsReply"]);

export const viewTicket = viewOf(UnmarkedSchema, (ticket: TicketDoc, names: Names) => ({
  buildingName: names.place(ticket.buildingId),
  unitName: names.place(ticket.unitId),
  reporterName: names.person(ticket.reporterId),
  source: ticket.source ?? "app",
  reasonText: translateReason(ticket.reason, names.locale),
  recordedById: ticket.recordedById ?? null,
  recordedByName: ticket.recordedById ? names.person(ticket.recordedById) : null,
  caller: ticket.caller ?? null,
  teamId: ticket.teamId ?? null,
  teamName: ticket.teamId ? names.place(ticket.teamId) : null,
  assigneeName: ticket.assigneeId && names.person(ticket.assigneeId),
  dueAt: ticket.sla.solution.dueAt.toISOString(),
  sla: CLOCKS.map((clock) => {
    const { dueAt, leftMs, metAt, breachedAt } = ticket.sla[clock];
    return {
      clock,
      dueAt: dueAt.toISOString(),
      paused: leftMs !== null && !metAt,
      metAt: metAt?.toISOString() ?? null,
      breachedAt: breachedAt?.toISOString() ?? null,
    };
  }),
  // A node of an earlier release may have ended the ticket without removing its visit.
  visitAt:
    seesVisits(names.reader, ticket) && !OVER.includes(ticket.status)
      ? (ticket.visitAt?.toISOString() ?? null)
      : null,
  jobId: ticket.work?.jobId ?? null,
  mergedInto: ticket.mergedInto ?? null,
  incident: ticket.incident ?? null,
  danger: viewDanger(ticket, names.locale),
  ...viewDenial(ticket, names.locale),
}));

export const viewDuplicate = viewOf(DuplicateSchema, (doc: TicketDoc, names: Names) => ({
  unitName: names.place(doc.unitId),
  reporterName: names.person(doc.reporterId),
  caller: doc.caller ?? null,
  ...viewDenial(doc, names.locale),
}));

export const viewComment = viewOf(CommentSchema, (doc: CommentDoc, names: Names) => ({
  authorName: names.person(doc.authorId),
  ...viewDenial(doc, names.locale),
}));
