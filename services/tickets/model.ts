/**
 * The types of tickets and comments, and the rules for changing a ticket. The functions here do not access the
 * database, so the caller must save the ticket that they return.
 */

import { worksOnJob } from "#shared/access/rights";
import { type Actor, isPerson, isStaffOf } from "#shared/actor";
import type { Calendar } from "#shared/business-time";
import type { ParamsOf } from "#shared/contract";
import type { Danger } from "#shared/danger/kinds";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import {
  AlreadyRatedError,
  DeferInPastError,
  IllegalTransitionError,
  NotRateableError,
  NotReporterError,
  NotYourStepError,
  StepDetailMissingError,
  TicketFinalError,
  TicketResolvedError,
  VisitInPastError,
} from "./errors.ts";
import type { Caller, Category, Source } from "./schemas.ts";
import {
  markTargetMet,
  type Priority,
  pauseClock,
  reprioritise,
  resumeClock,
  type Sla,
  startSla,
  type Targets,
} from "./sla.ts";
import {
  DONE_STATUSES,
  FINAL_STATUSES,
  type TicketStatus,
  ticketStates,
} from "./states.ts";

export interface TicketDoc extends ResourceDoc {
  number: number;
  buildingId: string;
  /** The id of the unit or common area that has the problem. */
  unitId: string;
  /** The user who reported the ticket, or null if that user has deleted their account. */
  reporterId: string | null;
  /** The kinds of danger that have been found in the ticket's texts, the latest first. It is absent if there are none. */
  dangers?: Danger[];
  /**
   * The ticket's primary danger, which alerts and safety advice refer to. It is `other` if the kind of danger is
   * uncertain. It is absent if the ticket has never had a danger.
   */
  toldDanger?: Danger;
  /** When the current danger was reported. If it is absent, the danger was reported when the ticket was created. */
  dangerAt?: Date;
  /** True if the ticket's danger comes only from a duplicate that was merged into it. */
  isDangerInherited?: boolean;
  /**
   * Set if the ticket was reopened automatically because a new text reported a danger. It holds the previous status and
   * resolution. A client may not have noticed the reopening, so requests to reopen, rate or close the ticket are also
   * checked against that previous status, but only staff can close it while the danger lasts. The next change of status
   * clears this field.
   */
  reopenedFrom?: Pick<TicketDoc, "status" | "resolution"> | null;
  /**
   * True if the staff were not alerted to the latest emergency, because the person who declared it had reached their
   * daily limit.
   */
  isAlarmWithheld?: boolean;
  /** The ticket was reopened after its danger had ended, and staff have not been alerted again since. */
  isReopenedWithoutAlarm?: boolean;
  /**
   * Set if the ticket's author has stated that nobody is in danger. It lists the dangers that the automatic check of
   * the current text found despite that statement.
   */
  deniedDangers?: Danger[] | null;
  /** When staff last set the ticket's priority. */
  prioritisedAt?: Date;
  /** How the ticket was reported, such as by phone. */
  source: Source;
  /** The member of staff who created the ticket on behalf of a resident. */
  recordedById?: string | null;
  caller?: Caller | null;
  /** Whether staff have recorded the ticket for the building. Read it with `belongsToBuilding`. */
  isForBuilding?: boolean;
  /** The team that is responsible for the ticket. */
  teamId?: string | null;
  assigneeId: string | null;
  category: Category;
  priority: Priority;
  title: string;
  description: string;
  status: TicketStatus;
  reason: string | null;
  resolution: string | null;
  deferUntil: Date | null;
  /**
   * The building's service hours, by which the deadlines are counted. This copy is updated until the ticket is closed
   * or cancelled.
   */
  calendar: Calendar;
  /**
   * The service hours that the building allows for the first response and the solution. If it is absent, the defaults
   * apply.
   */
  targets?: Targets;
  sla: Sla;
  /** When the status last changed. */
  stepAt: Date;
  /** The reporter's rating of the work, from 1 to 5. */
  rating: number | null;
  flagged: boolean;
  summary: string | null;
  /**
   * The revisions of the ticket from which the AI computed `flagged` and `summary`. Results for older revisions are
   * ignored.
   */
  hintRevisions?: Partial<Record<"flagged" | "summary", number>>;
  /** True if the reporter has moved out of the ticket's unit, or out of the building. `reporter-home.ts` computes it. */
  reporterLeft: boolean;
  /** Since when `reporterLeft` is true. Read it with `getLeavingTime`. */
  reporterLeftAt?: Date | null;
  /** The past periods in which `reporterLeft` was true. What was kept from the reporter then stays so after a return. */
  absences?: { from: Date; to: Date }[];
  /** True if the reporter has moved out, and has sent a message since. */
  hasWrittenSinceLeaving?: boolean;
  /** The units out of which the reporter has moved since the ticket was created. */
  formerUnitIds?: string[];
  /** When `reporterLeft` was last compared with the reporter's residencies. It is absent in tickets from earlier releases. */
  residencyCheckedAt?: Date;
  /**
   * The marketplace job in which a provider works on the ticket. It is absent if there never was a job, and null if the
   * job was cancelled.
   */
  work?: ContractorWork | null;
  /** The main ticket, if this ticket was merged into another as a duplicate. */
  mergedInto?: { id: string; number: number } | null;
  /** The incident that caused the problem. */
  incident?: { id: string; title: string } | null;
  /** The time at which the staff have promised to visit. */
  visitAt?: Date | null;
  /** True if the reporter of the ticket or of one of its duplicates has written and has had no answer. */
  awaitsReply?: boolean;
  /** The tickets whose reporters have had no answer. Read it with `listAwaitingIds`. */
  awaitingIds?: string[];
}

/** Returns the ids of the tickets whose reporters wait for an answer, among this ticket and its duplicates. */
export const listAwaitingIds = ({
  awaitsReply,
  awaitingIds = [],
}: TicketDoc): string[] => (awaitsReply ? awaitingIds : []);

export const buildReplyMark = (
  awaitingIds: readonly string[],
): Pick<TicketDoc, "awaitsReply" | "awaitingIds"> => ({
  awaitsReply: awaitingIds.length > 0,
  awaitingIds: [...new Set(awaitingIds)],
});

export interface ContractorWork {
  jobId: string;
  /** The user who does the work, or null if that user has deleted their account. */
  contractorId: string | null;
  /**
   * True while the job is neither completed nor cancelled. In tickets from earlier releases, it is absent until a
   * background job has asked the marketplace.
   */
  isOpen?: boolean;
  /** The job's version in the last handled event. Events with the same or a lower version are ignored. */
  version: number;
}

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

/**
 * Returns true if a member of staff has recorded the ticket for a caller, or about a place where they don't live. The
 * member of staff is then stored as the reporter, but does not get a reporter's access to the ticket.
 */
export const belongsToBuilding = (ticket: TicketDoc): boolean =>
  Boolean(ticket.isForBuilding || (ticket.caller && !ticket.recordedById));
export const NOT_FOR_BUILDING = {
  $nor: [{ isForBuilding: true }, { caller: { $ne: null }, recordedById: null }],
};

/** Returns true if no resident follows the ticket as its reporter. The unit's residents are then told of visits. */
export const lacksResident = (ticket: TicketDoc): boolean =>
  ticket.reporterLeft || ticket.reporterId === null || belongsToBuilding(ticket);

export const canSee = (actor: Actor, ticket: TicketDoc): boolean =>
  (isPerson(actor, ticket.reporterId) && !belongsToBuilding(ticket)) ||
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

/**
 * The parameters of `tickets.create` that are copied into the ticket. The type is derived from the action, so a new
 * parameter that `TicketDoc` lacks causes a compile error.
 */
export type NewTicket = Pick<
  TicketDoc,
  Exclude<
    keyof ParamsOf<"tickets.create">,
    keyof TicketOrigin | "priority" | "isEmergency"
  >
> & { priority?: Priority };

/**
 * The fields of a new ticket that the service determines: its building, its reporter, who is responsible, and its
 * dangers.
 */
export interface TicketOrigin
  extends Pick<TicketDoc, "buildingId" | "calendar">,
    Partial<
      Pick<
        TicketDoc,
        | "source"
        | "recordedById"
        | "caller"
        | "isForBuilding"
        | "teamId"
        | "assigneeId"
        | "targets"
        | "dangers"
        | "toldDanger"
        | "isAlarmWithheld"
        | "deniedDangers"
      >
    > {
  reporterId: string;
}

export function newTicket(
  id: string,
  number: number,
  fields: NewTicket,
  origin: TicketOrigin,
  now: Date,
): TicketDoc {
  const { priority = "normal", title, description } = fields;
  return {
    _id: id,
    number,
    source: "app",
    recordedById: null,
    caller: null,
    teamId: null,
    assigneeId: null,
    ...fields,
    ...origin,
    priority,
    title: title.trim(),
    description: description.trim(),
    status: "open",
    reason: null,
    resolution: null,
    deferUntil: null,
    sla: startSla(priority, origin.calendar, now, origin.targets),
    stepAt: now,
    rating: null,
    flagged: false,
    summary: null,
    reporterLeft: false,
    residencyCheckedAt: now,
    mergedInto: null,
    incident: null,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

const reviseTicket = (
  ticket: TicketDoc,
  changes: Partial<TicketDoc>,
  now: Date,
): TicketDoc => revise(ticket, now, changes);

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
      }),
    sla: ticket.mergedInto ? ticket.sla : updateClocks(ticket, to, now),
    ...(FINAL_STATUSES.includes(to) &&
      ticket.caller && { caller: { name: ticket.caller.name } }),
  };
  return reviseTicket(ticket, changes, now);
}

/**
 * Returns the ticket's deadline clocks after a change of status. The clocks stop while the ticket is deferred, closed
 * or cancelled. Resolving stops the solution's clock, and reopening resumes it.
 */
function updateClocks(
  { sla, calendar, status }: TicketDoc,
  to: TicketStatus,
  now: Date,
): Sla {
  const { first_response, solution } = sla;
  if (to === "resolved")
    return { first_response, solution: markTargetMet(solution, calendar, now) };
  if (to === "deferred" || FINAL_STATUSES.includes(to))
    return {
      first_response: pauseClock(first_response, calendar, now),
      solution: pauseClock(solution, calendar, now),
    };
  const wasResolved = status === "resolved";
  return {
    first_response: resumeClock(first_response, calendar, now),
    solution: resumeClock(solution, calendar, now, wasResolved),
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
  return reviseTicket(ticket, { rating }, now);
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
  return isFirstResponse
    ? reviseTicket(recordFirstResponse(ticket, now), {}, now)
    : ticket;
}

/**
 * Returns the ticket with a new version, for a file that is being attached.
 * @throws TicketFinalError if the ticket is closed or cancelled
 */
export function attach(ticket: TicketDoc, now: Date): TicketDoc {
  if (FINAL_STATUSES.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  return reviseTicket(ticket, {}, now);
}

export type Visibility = "public" | "internal";
export interface CommentDoc extends ResourceDoc {
  ticketId: string;
  /** The comment's author, or null if the author has deleted their account. */
  authorId: string | null;
  body: string;
  visibility: Visibility;
  /** Set if this comment was copied from a main ticket to its duplicate. It is the id of the original comment. */
  copyOf?: string;
  /** Set if staff have addressed the comment to reporters who have moved out, too. */
  toFormerReporter?: true;
  /**
   * Set if the reporter tried to cancel a ticket that reports a danger. The ticket stayed open, and this comment holds
   * the reporter's reason.
   */
  isWithdrawal?: true;
  /**
   * Set if the comment's author has stated that nobody is in danger. It lists the dangers that the automatic check of
   * the comment's text found despite that statement.
   */
  deniedDangers?: Danger[];
}

export type TicketChanges = Partial<
  Pick<
    TicketDoc,
    Exclude<keyof ParamsOf<"tickets.update">, "id" | "isEmergency" | "toFormerReporter">
  >
>;

/**
 * Returns the ticket after an edit. A reporter may change only the title and description, and only while the ticket is
 * open.
 * @throws TicketFinalError, NotYourStepError, TicketResolvedError, VisitInPastError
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
  const respondedTicket = applyVisitChange(ticket, changes, now);
  const { priority = ticket.priority } = changes;
  const sla = reprioritise(
    respondedTicket.sla,
    ticket.priority,
    priority,
    ticket.calendar,
    now,
    ticket.targets,
  );
  return reviseTicket(
    respondedTicket,
    {
      ...changes,
      sla: priority === ticket.priority ? respondedTicket.sla : sla,
      ...(changes.priority && { prioritisedAt: now }),
    },
    now,
  );
}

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
  return reviseTicket(
    assigneeId === null ? ticket : recordFirstResponse(ticket, now),
    { assigneeId },
    now,
  );
}
