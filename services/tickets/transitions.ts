/** The rules for changing a ticket's status. The caller must save the ticket that they return. */

import { type Actor, isStaffOf } from "#shared/actor";
import { revise } from "#shared/revise";
import { forgetEndedDangers } from "./danger.ts";
import {
  DeferInPastError,
  IllegalTransitionError,
  StepDetailMissingError,
} from "./errors.ts";
import { buildReplyMark, listAwaitingIds, type TicketDoc } from "./model.ts";
import { listAllowedStatuses } from "./rights.ts";
import { markTargetMet, pauseClock, resumeClock, type Sla } from "./sla.ts";
import { DONE_STATUSES, FINAL_STATUSES, type TicketStatus } from "./states.ts";

export interface StatusChange {
  to: TicketStatus;
  reason?: string;
  resolution?: string;
  deferUntil?: Date;
  /** If true, staff can resolve an open or deferred ticket without first setting it to `in_progress`. */
  skipStart?: boolean;
  /** If true, the visit is removed. Without it, only a status that ends the work removes the visit. */
  cancelVisit?: boolean;
}

/** Converts the parameters of a request to a `StatusChange`. */
export const parseStatusChange = ({
  deferUntil,
  ...statusChange
}: Omit<StatusChange, "deferUntil"> & { deferUntil?: string }): StatusChange => ({
  ...statusChange,
  ...(deferUntil !== undefined && { deferUntil: new Date(deferUntil) }),
});

/**
 * Returns the ticket after a change of status that a user has requested.
 * @throws IllegalTransitionError, StepDetailMissingError, DeferInPastError
 */
export function transition(
  ticket: TicketDoc,
  statusChange: StatusChange,
  actor: Actor,
  now: Date,
): TicketDoc {
  const { to, reason } = statusChange;
  const allowedStatuses = listAllowedStatuses(ticket, actor);
  const isStaff = isStaffOf(actor, ticket.buildingId);
  const skipsStart =
    statusChange.skipStart &&
    isStaff &&
    to === "resolved" &&
    !DONE_STATUSES.includes(ticket.status);
  if (!allowedStatuses.includes(to) && !skipsStart) {
    const beforeReopening = { ...ticket, ...ticket.reopenedFrom, reopenedFrom: null };
    if (listAllowedStatuses(beforeReopening, actor).includes(to))
      return transition(beforeReopening, statusChange, actor, now);
    throw new IllegalTransitionError(ticket.status, to, allowedStatuses);
  }
  checkDetails(ticket, statusChange, now);
  const respondedTicket = isStaff ? recordFirstResponse(ticket, now) : ticket;
  const awaitingIds = isStaff ? [] : [...listAwaitingIds(ticket), ticket._id];
  // If somebody changes the status of a duplicate directly, the duplicate becomes a separate ticket again.
  return applyStatusChange(
    { ...unmerge(respondedTicket), ...(reason && buildReplyMark(awaitingIds)) },
    statusChange,
    now,
  );
}

/**
 * Checks that the change has the resolution, reason or date that the new status requires.
 * @throws StepDetailMissingError, DeferInPastError
 */
function checkDetails(ticket: TicketDoc, statusChange: StatusChange, now: Date): void {
  const { to, reason, resolution, deferUntil } = statusChange;
  if (to === "resolved" && !resolution)
    throw new StepDetailMissingError(to, "resolution");
  if (to === "deferred" && !deferUntil)
    throw new StepDetailMissingError(to, "deferUntil");
  if (deferUntil && deferUntil <= now) throw new DeferInPastError();
  const isReopening = ticket.status === "resolved" && to === "open";
  if ((to === "cancelled" || isReopening) && !reason)
    throw new StepDetailMissingError(to, "reason");
}

/** Returns a copy of a duplicate that is a separate ticket again. It keeps the visit, for which its reporter waits. */
export const unmerge = (ticket: TicketDoc): TicketDoc => ({
  ...ticket,
  mergedInto: null,
});

/**
 * Returns the ticket after a change of status that the system makes, for example for a timer. It does not check
 * permissions, or whether the transition is allowed.
 */
export const applyAutomaticChange = (
  ticket: TicketDoc,
  statusChange: StatusChange,
  now: Date,
): TicketDoc => applyStatusChange(ticket, statusChange, now);

function applyStatusChange(
  ticket: TicketDoc,
  { to, reason, resolution, deferUntil, cancelVisit }: StatusChange,
  now: Date,
): TicketDoc {
  const isReopening = ticket.status === "resolved" && to === "open";
  const changes = {
    status: to,
    reason: reason ?? null,
    resolution:
      to === "resolved" ? (resolution ?? null) : isReopening ? null : ticket.resolution,
    deferUntil: to === "deferred" ? (deferUntil ?? null) : null,
    stepAt: now,
    ...(ticket.reopenedFrom && { reopenedFrom: null }),
    ...(cancelVisit && { visitAt: null }),
    ...(DONE_STATUSES.includes(to) && { awaitsReply: false, visitAt: null }),
    ...(isReopening &&
      ticket.toldDanger && {
        dangerAt: now,
        isReopenedWithoutAlarm: true,
        ...forgetEndedDangers(ticket),
      }),
    sla: ticket.mergedInto ? ticket.sla : updateClocks(ticket, to, now),
    ...(FINAL_STATUSES.includes(to) &&
      ticket.caller && { caller: { name: ticket.caller.name } }),
  };
  return revise(ticket, now, changes);
}

/**
 * Returns the ticket's deadline clocks after a change of status. The clocks stop while the ticket is deferred, closed
 * or cancelled. Resolving stops the solution's clock, and reopening resumes it.
 */
function updateClocks({ sla, calendar }: TicketDoc, to: TicketStatus, now: Date): Sla {
  const { first_response, solution } = sla;
  if (to === "resolved")
    return { first_response, solution: markTargetMet(solution, calendar, now) };
  if (to === "deferred" || FINAL_STATUSES.includes(to))
    return {
      first_response: pauseClock(first_response, calendar, now),
      solution: pauseClock(solution, calendar, now),
    };
  return {
    first_response: first_response.metAt
      ? first_response
      : resumeClock(first_response, calendar, now),
    solution: resumeClock(solution, calendar, now),
  };
}

/**
 * Returns a copy of the ticket in which the deadline for the first response is marked as met. Call it when staff do
 * something that the reporter can see.
 */
export const recordFirstResponse = (ticket: TicketDoc, now: Date): TicketDoc => ({
  ...ticket,
  sla: {
    ...ticket.sla,
    first_response: markTargetMet(ticket.sla.first_response, ticket.calendar, now),
  },
});

/** A resolved ticket is closed automatically after this many days. */
export const AUTO_CLOSE_DAYS = 7;
