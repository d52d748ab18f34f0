/** Publishes the events of tickets. Each function writes its event to the outbox, in the caller's transaction. */

import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { type Danger, isEmergency } from "#shared/danger/kinds";
import { aggregateOf } from "#shared/fields";
import type { AttachmentDoc } from "./attachments.ts";
import { reportedTextFields } from "./contract-events.ts";
import { findAlarmDanger } from "./danger.ts";
import { hasDifferentVisit } from "./edits.ts";
import type { CommentDoc, TicketDoc } from "./model.ts";
import type { ClockName } from "./sla.ts";

const buildTicketFields = (ticket: TicketDoc) => ({
  ticketId: ticket._id,
  number: ticket.number,
  buildingId: ticket.buildingId,
  version: ticket.version,
});

/**
 * Returns the reporter and the title for an event. The title is left out if the reporter has deleted their account,
 * because nothing would erase this new copy of their text.
 */
export const pickReporterAndTitle = (ticket: TicketDoc) => ({
  reporterId: ticket.reporterId,
  ...(ticket.reporterId !== null && { title: ticket.title }),
  ...(ticket.isForBuilding && { isForCaller: true }),
});

function buildContentFields(ticket: TicketDoc) {
  const { unitId, category, priority } = ticket;
  const textEntries = Object.entries(ticket).filter(
    ([name]) => name in reportedTextFields,
  );
  const textFields = Object.fromEntries(textEntries) as Pick<
    TicketDoc,
    keyof typeof reportedTextFields
  >;
  return {
    unitId,
    category,
    priority,
    ...textFields,
    ...(ticket.isForBuilding && { isForCaller: true }),
    ...(ticket.deniedDangers && { isDangerDenied: true }),
  };
}

export function publishCreated(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  reporterId: string,
  watcherIds: string[],
): void {
  const danger = findAlarmDanger(ticket);
  tx.publish(
    "ticket.created",
    {
      ...buildTicketFields(ticket),
      reporterId,
      ...buildContentFields(ticket),
      dueAt: ticket.sla.solution.dueAt.toISOString(),
      watcherIds,
      teamId: ticket.teamId,
      ...(danger && (isEmergency(danger) ? { emergency: danger } : { danger })),
    },
    aggregateOf(ticket),
  );
}

export function publishDanger(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  { danger, ...alarm }: { danger: Danger; place: string; onDutyIds: string[] },
): void {
  const { reporterId, title } = ticket;
  const payload = { ...buildTicketFields(ticket), reporterId, title, ...alarm };
  if (isEmergency(danger))
    tx.publish("ticket.emergency_reported", { ...payload, danger }, aggregateOf(ticket));
  else tx.publish("ticket.danger_reported", { ...payload, danger }, aggregateOf(ticket));
}

/**
 * Publishes `ticket.updated`.
 * @param before the ticket before the change. Pass it if the visit time may have changed, so that the event reports
 * that.
 */
export function publishUpdated(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  actorId: string,
  before = ticket,
  extraFields: Pick<
    PayloadOf<"ticket.updated">,
    "separated" | "cancelledJob" | "newResident"
  > = {},
): void {
  const { reporterId, status, reporterLeft } = ticket;
  const visitFields = hasDifferentVisit(before, ticket) && {
    visit: {
      from: before.visitAt?.toISOString() ?? null,
      to: ticket.visitAt?.toISOString() ?? null,
      // The assignee knows a duplicate's visit as that of the main ticket, also if this step separates the two.
      assigneeId: ticket.mergedInto || before.mergedInto ? null : ticket.assigneeId,
      reporterLeft,
    },
  };
  tx.publish(
    "ticket.updated",
    {
      ...buildTicketFields(ticket),
      ...buildContentFields(ticket),
      reporterId,
      status,
      ...visitFields,
      ...extraFields,
      actorId,
    },
    aggregateOf(ticket),
  );
}

export function publishAssigned(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  assigneeId: string,
  actorId: string,
  { isBulk = false, isSeparated = false } = {},
): void {
  const { version } = ticket;
  const isDanger = version === 1 && findAlarmDanger(ticket) !== undefined;
  const flags = {
    ...(isBulk && { isBulk }),
    ...(isDanger && { isDanger }),
    ...(isSeparated && { isSeparated }),
  };
  tx.publish(
    "ticket.assigned",
    {
      ...buildTicketFields(ticket),
      ...pickReporterAndTitle(ticket),
      assigneeId,
      actorId,
      ...flags,
    },
    aggregateOf(ticket),
  );
}

export type UnassignReason = PayloadOf<"ticket.unassigned">["reason"];

export function publishUnassigned(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  formerAssigneeId: string,
  actorId: string,
  reason: UnassignReason,
  isBulk = false,
): void {
  tx.publish(
    "ticket.unassigned",
    {
      ...buildTicketFields(ticket),
      ...pickReporterAndTitle(ticket),
      formerAssigneeId,
      actorId,
      reason,
      ...(ticket.visitAt &&
        ticket.visitAt > tx.now && { visitAt: ticket.visitAt.toISOString() }),
      ...(isBulk && { isBulk }),
    },
    aggregateOf(ticket),
  );
}

/** Publishes `ticket.status_changed`, and also `ticket.closed` if the new status is `closed`. */
export function publishStatusChange(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  watcherIds?: string[],
  isBulk = false,
): void {
  const { reporterId, assigneeId, reason, resolution, rating } = after;
  const changeFields = {
    ...pickReporterAndTitle(after),
    assigneeId,
    from: before.status,
    to: after.status,
    reason,
    actorId,
    ...(after.reporterLeft && { reporterLeft: true }),
    ...(isBulk && { isBulk }),
    ...(after.mergedInto && {
      follows:
        before.mergedInto?.id === after.mergedInto.id
          ? ("main" as const)
          : ("merge" as const),
    }),
  };
  const resolutionFields = after.status === "resolved" &&
    resolution !== null && { resolution };
  tx.publish(
    "ticket.status_changed",
    {
      ...buildTicketFields(after),
      ...changeFields,
      ...resolutionFields,
      ...(watcherIds && { watcherIds }),
    },
    aggregateOf(after),
  );
  if (after.status !== "closed") return;
  tx.publish(
    "ticket.closed",
    { ...buildTicketFields(after), reporterId, resolution, rating },
    aggregateOf(after),
  );
}

export function publishBreach(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  clock: ClockName,
  escalates: boolean,
): void {
  const { version: _, ...ticketFields } = buildTicketFields(ticket);
  const dueAt = ticket.sla[clock].dueAt.toISOString();
  tx.publish(
    "ticket.sla_breached",
    {
      ...ticketFields,
      ...pickReporterAndTitle(ticket),
      assigneeId: ticket.assigneeId,
      clock,
      dueAt,
      escalates,
    },
    aggregateOf(ticket),
  );
}

export function publishMerged(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  mainTicket: TicketDoc,
  extraFields: Pick<
    PayloadOf<"ticket.merged">,
    "actorId" | "formerAssigneeId" | "watcherIds" | "isBulk"
  >,
): void {
  const payload = {
    ...buildTicketFields(ticket),
    ...pickReporterAndTitle(ticket),
    mainId: mainTicket._id,
    into: mainTicket.number,
    assigneeId: mainTicket.assigneeId,
    ...extraFields,
  };
  tx.publish("ticket.merged", payload, aggregateOf(ticket));
}

/** Returns the id of the contractor who works on the ticket, or null if the ticket has no open marketplace job. */
const findContractorId = ({ work }: TicketDoc): string | null =>
  work?.isOpen ? work.contractorId : null;

/** Who else is told of a reply: the stand-ins of the assignee, and the provider who works on the main ticket. */
interface ReplyAudience {
  watcherIds?: string[] | undefined;
  main?: TicketDoc | null | undefined;
}

function buildReplyFields(
  ticket: TicketDoc,
  { toFormerReporter }: CommentDoc | AttachmentDoc,
  authorId: string,
  { watcherIds, main: mainTicket }: ReplyAudience,
) {
  const { version: _, ...ticketFields } = buildTicketFields(ticket);
  return {
    ...ticketFields,
    authorId,
    ...pickReporterAndTitle(ticket),
    assigneeId: ticket.assigneeId,
    contractorId: findContractorId(ticket),
    ...(ticket.reporterLeft &&
      authorId !== ticket.reporterId &&
      !toFormerReporter && { isHiddenFromReporter: true }),
    ...(watcherIds && { watcherIds }),
    ...(mainTicket && {
      main: {
        ticketId: mainTicket._id,
        number: mainTicket.number,
        contractorId: findContractorId(mainTicket),
      },
    }),
  };
}

/** Publishes `ticket_comment.created`, which does not contain the comment's text. Call it only for public comments. */
export function publishComment(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  comment: CommentDoc,
  authorId: string,
  audience: ReplyAudience = {},
): void {
  tx.publish(
    "ticket_comment.created",
    {
      commentId: comment._id,
      ...buildReplyFields(ticket, comment, authorId, audience),
      ...(comment.copyOf && { copyOf: comment.copyOf }),
      ...(comment.deniedDangers && { isDangerDenied: true }),
    },
    { aggregateId: comment._id, aggregateVersion: 1 },
  );
}

export function publishPhotos(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  attachment: AttachmentDoc,
  authorId: string,
  audience: ReplyAudience,
): void {
  tx.publish(
    "ticket_photos.created",
    {
      attachmentId: attachment._id,
      ...buildReplyFields(ticket, attachment, authorId, audience),
    },
    { aggregateId: attachment._id, aggregateVersion: 1 },
  );
}
