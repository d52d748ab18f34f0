/** Publishes events of tickets. */

import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { type Danger, isEmergency } from "#shared/danger/kinds";
import { aggregateOf } from "#shared/fields";
import { reportedText } from "./contract-events.ts";
import { findAlarm } from "./danger.ts";
import { type CommentDoc, hasOtherVisit, isForCaller, type TicketDoc } from "./model.ts";
import type { ClockName } from "./sla.ts";

const head = (ticket: TicketDoc) => ({
  ticketId: ticket._id,
  number: ticket.number,
  buildingId: ticket.buildingId,
  version: ticket.version,
});

/** The title is left out once the reporter has deleted their account, because nothing would erase this copy later. */
export const nameProblem = ({ reporterId, title }: TicketDoc) => ({
  reporterId,
  ...(reporterId !== null && { title }),
});

function content(ticket: TicketDoc) {
  const { unitId, category, priority } = ticket;
  const text = Object.entries(ticket).filter(([name]) => name in reportedText);
  const written = Object.fromEntries(text) as Pick<TicketDoc, keyof typeof reportedText>;
  return {
    unitId,
    category,
    priority,
    ...written,
    ...(isForCaller(ticket) && { isForCaller: true }),
    ...(ticket.deniedDangers && { isDangerDenied: true }),
  };
}

export function publishCreated(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  reporterId: string,
  watcherIds: string[],
): void {
  const danger = findAlarm(ticket);
  tx.publish(
    "ticket.created",
    {
      ...head(ticket),
      reporterId,
      ...content(ticket),
      dueAt: ticket.sla.solution.dueAt.toISOString(),
      watcherIds,
      teamId: ticket.teamId ?? null,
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
  const payload = { ...head(ticket), reporterId, title, ...alarm };
  if (isEmergency(danger))
    tx.publish("ticket.emergency_reported", { ...payload, danger }, aggregateOf(ticket));
  else tx.publish("ticket.danger_reported", { ...payload, danger }, aggregateOf(ticket));
}

/** @param before needed only if the visit time may have changed */
export function publishUpdated(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  actorId: string,
  before = ticket,
): void {
  const { reporterId, status, reporterLeft } = ticket;
  const change = hasOtherVisit(before, ticket) && {
    visit: {
      from: before.visitAt?.toISOString() ?? null,
      to: ticket.visitAt?.toISOString() ?? null,
      assigneeId: ticket.mergedInto ? null : ticket.assigneeId,
      reporterLeft,
    },
  };
  tx.publish(
    "ticket.updated",
    { ...head(ticket), ...content(ticket), reporterId, status, ...change, actorId },
    aggregateOf(ticket),
  );
}

export function publishAssigned(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  assigneeId: string,
  actorId: string,
  isBulk = false,
): void {
  const { version } = ticket;
  const isDanger = version === 1 && findAlarm(ticket) !== undefined;
  const marks = { ...(isBulk && { isBulk }), ...(isDanger && { isDanger }) };
  tx.publish(
    "ticket.assigned",
    { ...head(ticket), ...nameProblem(ticket), assigneeId, actorId, ...marks },
    aggregateOf(ticket),
  );
}

export type UnassignedBecause = PayloadOf<"ticket.unassigned">["reason"];

export function publishUnassigned(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  formerAssigneeId: string,
  actorId: string,
  reason: UnassignedBecause,
  isBulk = false,
): void {
  tx.publish(
    "ticket.unassigned",
    {
      ...head(ticket),
      ...nameProblem(ticket),
      formerAssigneeId,
      actorId,
      reason,
      ...(isBulk && { isBulk }),
    },
    aggregateOf(ticket),
  );
}

/** The change of status and, if the ticket was closed, its end. */
export function publishStep(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  watcherIds?: string[],
  isBulk = false,
): void {
  const { reporterId, assigneeId, reason, resolution, rating } = after;
  const step = {
    ...nameProblem(after),
    assigneeId,
    from: before.status,
    to: after.status,
    reason,
    actorId,
    ...(isBulk && { isBulk }),
    ...(after.mergedInto && {
      follows:
        before.mergedInto?.id === after.mergedInto.id
          ? ("main" as const)
          : ("merge" as const),
    }),
  };
  const done = after.status === "resolved" && resolution !== null && { resolution };
  tx.publish(
    "ticket.status_changed",
    { ...head(after), ...step, ...done, ...(watcherIds && { watcherIds }) },
    aggregateOf(after),
  );
  if (after.status !== "closed") return;
  tx.publish(
    "ticket.closed",
    { ...head(after), reporterId, resolution, rating },
    aggregateOf(after),
  );
}

export function publishBreach(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  clock: ClockName,
  escalates: boolean,
): void {
  const { version: _, ...about } = head(ticket);
  const dueAt = ticket.sla[clock].dueAt.toISOString();
  tx.publish(
    "ticket.sla_breached",
    {
      ...about,
      ...nameProblem(ticket),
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
  main: TicketDoc,
  more: Pick<
    PayloadOf<"ticket.merged">,
    "actorId" | "formerAssigneeId" | "watcherIds" | "isBulk"
  >,
): void {
  const about = {
    ...head(ticket),
    ...nameProblem(ticket),
    mainId: main._id,
    into: main.number,
    assigneeId: main.assigneeId,
    ...more,
  };
  tx.publish("ticket.merged", about, aggregateOf(ticket));
}

/** Only for public comments, and without their text. */
const findContractor = ({ work }: TicketDoc): string | null =>
  work?.isOpen ? work.contractorId : null;

export function publishComment(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  comment: CommentDoc,
  authorId: string,
  {
    watcherIds,
    main,
  }: { watcherIds?: string[] | undefined; main?: TicketDoc | null | undefined } = {},
): void {
  const { version: _, ...about } = head(ticket);
  const concerned = {
    ...nameProblem(ticket),
    assigneeId: ticket.assigneeId,
    contractorId: findContractor(ticket),
    ...(watcherIds && { watcherIds }),
    ...(main && {
      main: {
        ticketId: main._id,
        number: main.number,
        contractorId: findContractor(main),
      },
    }),
    ...(comment.copyOf && { copyOf: comment.copyOf }),
    ...(comment.deniedDangers && { isDangerDenied: true }),
  };
  tx.publish(
    "ticket_comment.created",
    { commentId: comment._id, ...about, authorId, ...concerned },
    { aggregateId: comment._id, aggregateVersion: 1 },
  );
}
