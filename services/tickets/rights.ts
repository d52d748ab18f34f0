/** Who may read a ticket, and which changes of status they may make. */

import { worksOnJob } from "#shared/access/rights";
import { type Actor, isPerson, isStaffOf } from "#shared/actor";
import type { TicketDoc } from "./model.ts";
import { type TicketStatus, ticketStates } from "./states.ts";

export const isStaffFor = (actor: Actor, ticket: TicketDoc): boolean =>
  isStaffOf(actor, ticket.buildingId);

export const canSee = (actor: Actor, ticket: TicketDoc): boolean =>
  (isPerson(actor, ticket.reporterId) && !ticket.isForBuilding) ||
  isStaffOf(actor, ticket.buildingId);

/**
 * Returns true if the actor may read the ticket, comment on it and attach files. Besides the reporter and the staff,
 * that is the contractor while the marketplace job is open.
 */
export const canWorkOn = (actor: Actor, ticket: TicketDoc): boolean =>
  canSee(actor, ticket) || worksOnJob(actor, ticket.buildingId, ticket.work);

/**
 * Returns true if the actor may read the texts and files of the ticket's duplicates. Staff and the contractor may, but
 * a reporter must not see the neighbours' reports.
 */
export const canReadDuplicates = (actor: Actor, ticket: TicketDoc): boolean =>
  isStaffOf(actor, ticket.buildingId) ||
  worksOnJob(actor, ticket.buildingId, ticket.work);

/** The changes of status that a reporter may make: cancel an open ticket, and close or reopen a resolved ticket. */
const REPORTER_TRANSITIONS: Readonly<
  Partial<Record<TicketStatus, readonly TicketStatus[]>>
> = {
  open: ["cancelled"],
  resolved: ["closed", "open"],
};

export const listAllowedStatuses = (
  ticket: Pick<TicketDoc, "status" | "buildingId">,
  actor: Actor,
): readonly TicketStatus[] =>
  isStaffOf(actor, ticket.buildingId)
    ? ticketStates.steps[ticket.status]
    : (REPORTER_TRANSITIONS[ticket.status] ?? []);
