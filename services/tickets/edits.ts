/** The rules for the changes that keep a ticket's status. The caller must save the ticket that they return. */

import { type Actor, isStaffOf } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { revise } from "#shared/revise";
import { findActiveDanger } from "./danger.ts";
import {
  AlreadyRatedError,
  FalseAlarmNeededError,
  NotRateableError,
  NotReporterError,
  NotYourStepError,
  TicketFinalError,
  TicketResolvedError,
  VisitInPastError,
} from "./errors.ts";
import type { TicketDoc, Visibility } from "./model.ts";
import { type Priority, recalculate } from "./sla.ts";
import { FINAL_STATUSES } from "./states.ts";
import { recordFirstResponse } from "./transitions.ts";

export type TicketChanges = Partial<
  Pick<
    TicketDoc,
    Exclude<keyof ParamsOf<"tickets.update">, "id" | "isEmergency" | "toFormerReporter">
  >
>;

/**
 * Returns the ticket after an edit. A reporter may change only the title and description, and only while the ticket is
 * open.
 * @throws TicketFinalError, NotYourStepError, FalseAlarmNeededError, TicketResolvedError, VisitInPastError
 */
export function update(
  ticket: TicketDoc,
  changes: TicketChanges,
  actor: Actor,
  now: Date,
): TicketDoc {
  if (FINAL_STATUSES.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  if (!isStaffOf(actor, ticket.buildingId)) {
    const { category, priority, unitId } = changes;
    if ([category, priority, unitId].some((change) => change !== undefined))
      throw new NotYourStepError("change category, priority or place");
    if (changes.visitAt !== undefined) throw new NotYourStepError("set a visit time");
    if (ticket.status !== "open")
      throw new NotYourStepError("change a ticket that is being worked on");
  }
  const { priority } = changes;
  if (priority && priority !== "urgent" && findActiveDanger(ticket))
    throw new FalseAlarmNeededError();
  const respondedTicket = applyVisitChange(ticket, changes, now);
  return priority
    ? { ...prioritise(respondedTicket, priority, now), ...changes }
    : revise(respondedTicket, now, changes);
}

/** Returns the ticket with a priority that staff have chosen. Below `urgent`, it has no danger. */
export const prioritise = (ticket: TicketDoc, priority: Priority, now: Date): TicketDoc =>
  revise(ticket, now, {
    priority,
    prioritisedAt: now,
    sla: recalculate(ticket, { priority }, now),
  });

/**
 * Checks a new visit time, and counts it as the staff's response to the reporter. Returns the ticket unchanged if no
 * new time is set.
 * @throws TicketResolvedError, VisitInPastError
 */
function applyVisitChange(
  ticket: TicketDoc,
  changes: TicketChanges,
  now: Date,
): TicketDoc {
  if (!changes.visitAt || !hasDifferentVisit(ticket, changes)) return ticket;
  if (ticket.status === "resolved") throw new TicketResolvedError();
  if (changes.visitAt <= now) throw new VisitInPastError();
  return { ...recordFirstResponse(ticket, now), awaitsReply: false };
}

export const hasDifferentVisit = (
  a: Pick<TicketDoc, "visitAt">,
  b: Pick<TicketDoc, "visitAt">,
): boolean => a.visitAt?.getTime() !== b.visitAt?.getTime();

/**
 * Returns the ticket with its new assignee. Assigning somebody counts as the staff's first response.
 * @param assigneeId the new assignee, or null to unassign the ticket
 * @throws TicketFinalError if the ticket is closed or cancelled
 */
export function assign(
  ticket: TicketDoc,
  assigneeId: string | null,
  now: Date,
): TicketDoc {
  if (FINAL_STATUSES.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  return revise(assigneeId === null ? ticket : recordFirstResponse(ticket, now), now, {
    assigneeId,
  });
}

/**
 * Returns the ticket with the reporter's rating. A ticket can be rated once, after it has been resolved.
 * @throws NotReporterError, NotRateableError, AlreadyRatedError
 */
export function rate(
  ticket: TicketDoc,
  rating: number,
  actor: Actor,
  now: Date,
): TicketDoc {
  if (ticket.reporterId !== actor.userId) throw new NotReporterError();
  const { status } = ticket.reopenedFrom ?? ticket;
  if (status !== "resolved" && status !== "closed")
    throw new NotRateableError(ticket.status);
  if (ticket.rating !== null) throw new AlreadyRatedError();
  return revise(ticket, now, { rating });
}

/**
 * Checks that the actor may write the comment, and returns the ticket after it. The first public comment by staff
 * counts as the first response.
 * @throws TicketFinalError if the ticket is closed or cancelled
 * @throws NotYourStepError if somebody who is not staff writes an internal comment
 */
export function comment(
  ticket: TicketDoc,
  visibility: Visibility,
  actor: Actor,
  now: Date,
): TicketDoc {
  if (FINAL_STATUSES.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  const isStaff = isStaffOf(actor, ticket.buildingId);
  if (visibility === "internal" && !isStaff)
    throw new NotYourStepError("write internal comments");
  const isFirstResponse =
    isStaff && visibility === "public" && !ticket.sla.first_response.metAt;
  return isFirstResponse ? revise(recordFirstResponse(ticket, now), now) : ticket;
}

/**
 * Returns the ticket with a new version, for a file that is being attached.
 * @throws TicketFinalError if the ticket is closed or cancelled
 */
export function attach(ticket: TicketDoc, now: Date): TicketDoc {
  if (FINAL_STATUSES.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  return revise(ticket, now);
}
