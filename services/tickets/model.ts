/** Types, state machine and rules for tickets. */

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
  meet,
  type Priority,
  pause,
  reprioritise,
  resume,
  type Sla,
  startSla,
  type Targets,
} from "./sla.ts";
import { FINAL, OVER, type TicketStatus, ticketStates } from "./states.ts";

export interface TicketDoc extends ResourceDoc {
  number: number;
  buildingId: string;
  /** Id of a unit or a common area. */
  unitId: string;
  /** null: a former resident. */
  reporterId: string | null;
  /** The dangers that have raised it, the latest first. Absent: none. */
  dangers?: Danger[];
  /** The danger that alerts and advice name: `other` if the latest is a guess. Absent: the latest. */
  toldDanger?: Danger;
  /** When the danger that they name was reported. Absent: with the ticket. */
  dangerAt?: Date;
  /** It has its danger from a duplicate, and none of its own. */
  isDangerInherited?: boolean;
  /**
   * What it was before the rules reopened it, until its status changes again. The app that sent the text does not expect
   * that, and may go on to reopen, rate or close it.
   */
  reopenedFrom?: Pick<TicketDoc, "status" | "resolution"> | null;
  /** Its latest emergency has woken nobody, because the person who declared it had reached their limit. */
  isAlarmWithheld?: boolean;
  /** The ticket was reopened after its danger had ended, and staff have not been alerted again since. */
  isReopenedWithoutAlarm?: boolean;
  /** Set if its author has said of the present text that nobody is in danger: what the rules found in it. */
  deniedDangers?: Danger[] | null;
  /** When staff last chose its priority. */
  prioritisedAt?: Date;
  /** Absent in older tickets, which came from the app. */
  source?: Source;
  /** The member of staff who created it for somebody else. */
  recordedById?: string | null;
  caller?: Caller | null;
  /** The responsible team. */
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
  /** Copied from the building, and updated while the ticket is open. */
  calendar: Calendar;
  /** The building's targets. Absent: the defaults. */
  targets?: Targets;
  sla: Sla;
  /** Time of the last change of status. */
  stepAt: Date;
  /** 1 to 5, given by the reporter. */
  rating: number | null;
  flagged: boolean;
  summary: string | null;
  /** The text version that each hint refers to. */
  hintRevisions?: Partial<Record<"flagged" | "summary", number>>;
  /** The reporter has moved out of the unit. */
  reporterLeft: boolean;
  /** The work of a marketplace provider. Absent: there has never been any. */
  work?: Work | null;
  /** The main ticket, if this is a duplicate. */
  mergedInto?: { id: string; number: number } | null;
  /** The incident that caused the problem. */
  incident?: { id: string; title: string } | null;
  /** When the staff have said that they will come. */
  visitAt?: Date | null;
  /** The last message on the ticket or its duplicates is a resident's. See `reply-mark.ts`. */
  awaitsReply?: boolean;
}

export interface Work {
  jobId: string;
  /** null: they have deleted their account. */
  contractorId: string | null;
  /** The job is neither completed nor cancelled. Absent in older tickets until the marketplace has been asked. */
  isOpen?: boolean;
  /** Version of the job, to ignore late events. */
  version: number;
}

/** What reporters can do: cancel an open ticket, and reopen or accept a resolved one. */
const REPORTER: Readonly<Partial<Record<TicketStatus, readonly TicketStatus[]>>> = {
  open: ["cancelled"],
  resolved: ["closed", "open"],
};

export const legalSteps = (
  ticket: Pick<TicketDoc, "status" | "buildingId">,
  actor: Actor,
): readonly TicketStatus[] =>
  isStaffOf(actor, ticket.buildingId)
    ? ticketStates.steps[ticket.status]
    : (REPORTER[ticket.status] ?? []);

/** Staff are the reporter of what they record for a caller, but that ticket is the building's. */
export const isForCaller = (
  ticket: Pick<TicketDoc, "caller" | "recordedById">,
): boolean => Boolean(ticket.caller) && !ticket.recordedById;
export const NOT_FOR_CALLER = { $nor: [{ caller: { $ne: null }, recordedById: null }] };

export const canSee = (
  actor: Actor,
  ticket: Pick<TicketDoc, "reporterId" | "buildingId" | "caller" | "recordedById">,
): boolean =>
  (isPerson(actor, ticket.reporterId) && !isForCaller(ticket)) ||
  isStaffOf(actor, ticket.buildingId);

/** The contractor can read, comment and attach files while the job is open. Everything else is for the building's staff. */
export const canWorkOn = (actor: Actor, ticket: TicketDoc): boolean =>
  canSee(actor, ticket) || worksOnJob(actor, ticket.buildingId, ticket.work);

/** Whoever works on a ticket reads what its duplicates' reporters have written and sent. A reporter reads nothing of a neighbour's. */
export const readsDuplicates = (actor: Actor, ticket: TicketDoc): boolean =>
  isStaffOf(actor, ticket.buildingId) ||
  worksOnJob(actor, ticket.buildingId, ticket.work);

/** A reporter who has moved out may not learn who comes to the unit, or when. */
export const seesVisits = (actor: Actor | null | undefined, ticket: TicketDoc): boolean =>
  !ticket.reporterLeft ||
  (!!actor &&
    (!isPerson(actor, ticket.reporterId) || isStaffOf(actor, ticket.buildingId)));

/** The parameters that are stored as they are. One that `TicketDoc` lacks does not compile. */
export type NewTicket = Pick<
  TicketDoc,
  Exclude<keyof ParamsOf<"tickets.create">, keyof Origin | "priority" | "isEmergency">
> & { priority?: Priority };

/** Where the ticket comes from, and who is initially responsible. */
export interface Origin
  extends Pick<TicketDoc, "buildingId" | "calendar">,
    Partial<
      Pick<
        TicketDoc,
        | "source"
        | "recordedById"
        | "caller"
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
  asked: NewTicket,
  place: Origin,
  now: Date,
): TicketDoc {
  const { priority = "normal", title, description } = asked;
  return {
    _id: id,
    number,
    source: "app",
    recordedById: null,
    caller: null,
    teamId: null,
    assigneeId: null,
    ...asked,
    ...place,
    priority,
    title: title.trim(),
    description: description.trim(),
    status: "open",
    reason: null,
    resolution: null,
    deferUntil: null,
    sla: startSla(priority, place.calendar, now, place.targets),
    stepAt: now,
    rating: null,
    flagged: false,
    summary: null,
    reporterLeft: false,
    mergedInto: null,
    incident: null,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

const next = (ticket: TicketDoc, changes: Partial<TicketDoc>, now: Date): TicketDoc =>
  revise(ticket, now, changes);

export interface Step {
  to: TicketStatus;
  reason?: string;
  resolution?: string;
  deferUntil?: Date;
  /** Lets staff resolve a ticket that is open or deferred. */
  skipStart?: boolean;
}

/** The change of status from the request's parameters. */
export const stepOf = ({
  deferUntil,
  ...step
}: Omit<Step, "deferUntil"> & { deferUntil?: string }): Step => ({
  ...step,
  ...(deferUntil !== undefined && { deferUntil: new Date(deferUntil) }),
});

/** @throws IllegalTransitionError, StepDetailMissingError, DeferInPastError */
export function transition(
  ticket: TicketDoc,
  step: Step,
  actor: Actor,
  now: Date,
): TicketDoc {
  const { to, reason } = step;
  const legal = legalSteps(ticket, actor);
  const isStaff = isStaffOf(actor, ticket.buildingId);
  const skipsStart =
    step.skipStart && isStaff && to === "resolved" && !OVER.includes(ticket.status);
  if (!legal.includes(to) && !skipsStart) {
    const earlier = { ...ticket, ...ticket.reopenedFrom, reopenedFrom: null };
    if (legalSteps(earlier, actor).includes(to))
      return transition(earlier, step, actor, now);
    throw new IllegalTransitionError(ticket.status, to, legal);
  }
  checkDetails(ticket, step, now);
  const answered = isStaff ? respond(ticket, now) : ticket;
  // A change of its own status makes a duplicate independent.
  return take(
    { ...detach(answered), ...(reason && { awaitsReply: !isStaff }) },
    step,
    now,
  );
}

/** @throws StepDetailMissingError, DeferInPastError */
function checkDetails(ticket: TicketDoc, step: Step, now: Date): void {
  const { to, reason, resolution, deferUntil } = step;
  if (to === "resolved" && !resolution)
    throw new StepDetailMissingError(to, "resolution");
  if (to === "deferred" && !deferUntil)
    throw new StepDetailMissingError(to, "deferUntil");
  if (deferUntil && deferUntil <= now) throw new DeferInPastError();
  const returned = ticket.status === "resolved" && to === "open";
  if ((to === "cancelled" || returned) && !reason)
    throw new StepDetailMissingError(to, "reason");
}

/** Undoes a merge. The visit is removed, because the ticket would miss later changes of the main ticket's visit. */
export const detach = (ticket: TicketDoc): TicketDoc => ({
  ...ticket,
  mergedInto: null,
  ...(ticket.mergedInto && { visitAt: null }),
});

/** An automatic change, without a permission check. */
export const dueStep = (ticket: TicketDoc, step: Step, now: Date): TicketDoc =>
  take(ticket, step, now);

function take(
  ticket: TicketDoc,
  { to, reason, resolution, deferUntil }: Step,
  now: Date,
): TicketDoc {
  const returned = ticket.status === "resolved" && to === "open";
  const changes = {
    status: to,
    reason: reason ?? null,
    resolution:
      to === "resolved" ? (resolution ?? null) : returned ? null : ticket.resolution,
    deferUntil: to === "deferred" ? (deferUntil ?? null) : null,
    stepAt: now,
    ...(ticket.reopenedFrom && { reopenedFrom: null }),
    ...(OVER.includes(to) && { awaitsReply: false, visitAt: null }),
    ...(returned &&
      (ticket.toldDanger ?? ticket.dangers) && {
        dangerAt: now,
        isReopenedWithoutAlarm: true,
      }),
    sla: ticket.mergedInto ? ticket.sla : clocksAfter(ticket, to, now),
    ...(FINAL.includes(to) && ticket.caller && { caller: { name: ticket.caller.name } }),
  };
  return next(ticket, changes, now);
}

/** Clocks stop while the ticket is deferred and after its end. Reopening restarts the solution's clock. */
function clocksAfter(
  { sla, calendar, status }: TicketDoc,
  to: TicketStatus,
  now: Date,
): Sla {
  const { first_response, solution } = sla;
  if (to === "resolved")
    return { first_response, solution: meet(solution, calendar, now) };
  if (to === "deferred" || FINAL.includes(to))
    return {
      first_response: pause(first_response, calendar, now),
      solution: pause(solution, calendar, now),
    };
  const again = status === "resolved";
  return {
    first_response: resume(first_response, calendar, now),
    solution: resume(solution, calendar, now, again),
  };
}

/** Staff have done something that is visible to the reporter. */
export const respond = (ticket: TicketDoc, now: Date): TicketDoc => ({
  ...ticket,
  sla: {
    ...ticket.sla,
    first_response: meet(ticket.sla.first_response, ticket.calendar, now),
  },
});

/** Days after which a resolved ticket is closed. */
export const AUTO_CLOSE_DAYS = 7;

/** @throws NotReporterError, NotRateableError, AlreadyRatedError */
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
  return next(ticket, { rating }, now);
}

/**
 * @throws TicketFinalError, NotYourStepError for internal comments of others @returns the ticket; a comment by staff
 * counts as the first response
 */
export function comment(
  ticket: TicketDoc,
  visibility: Visibility,
  actor: Actor,
  now: Date,
): TicketDoc {
  if (FINAL.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  const staff = isStaffOf(actor, ticket.buildingId);
  if (visibility === "internal" && !staff)
    throw new NotYourStepError("write internal comments");
  const answers = staff && visibility === "public" && !ticket.sla.first_response.metAt;
  return answers ? next(respond(ticket, now), {}, now) : ticket;
}

/** @throws TicketFinalError */
export function attach(ticket: TicketDoc, now: Date): TicketDoc {
  if (FINAL.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  return next(ticket, {}, now);
}

export type Visibility = "public" | "internal";
export interface CommentDoc extends ResourceDoc {
  ticketId: string;
  /** null: a former resident. */
  authorId: string | null;
  body: string;
  visibility: Visibility;
  /** On a duplicate: the comment of the main ticket that it repeats. */
  copyOf?: string;
  /** The reason with which its author has tried to withdraw a danger. */
  isWithdrawal?: true;
  /** Set if its author has said that nobody is in danger: what the rules found in it. */
  deniedDangers?: Danger[];
}

export type TicketChanges = Partial<
  Pick<TicketDoc, Exclude<keyof ParamsOf<"tickets.update">, "id" | "isEmergency">>
>;

/** @throws TicketFinalError, NotYourStepError, TicketResolvedError, VisitInPastError */
export function update(
  ticket: TicketDoc,
  changes: TicketChanges,
  actor: Actor,
  now: Date,
): TicketDoc {
  if (FINAL.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  if (!isStaffOf(actor, ticket.buildingId)) {
    const { category, priority, unitId } = changes;
    if ([category, priority, unitId].some((change) => change !== undefined))
      throw new NotYourStepError("change category, priority or place");
    if (changes.visitAt !== undefined) throw new NotYourStepError("set a visit time");
    if (ticket.status !== "open")
      throw new NotYourStepError("change a ticket that is being worked on");
  }
  const answered = promiseVisit(ticket, changes, now);
  const { priority = ticket.priority } = changes;
  const sla = reprioritise(
    answered.sla,
    ticket.priority,
    priority,
    ticket.calendar,
    now,
    ticket.targets,
  );
  return next(
    answered,
    {
      ...changes,
      sla: priority === ticket.priority ? answered.sla : sla,
      ...(changes.priority && { prioritisedAt: now }),
    },
    now,
  );
}

/** A new visit time counts as an answer to the reporter. @throws TicketResolvedError, VisitInPastError */
function promiseVisit(ticket: TicketDoc, changes: TicketChanges, now: Date): TicketDoc {
  if (!changes.visitAt || !hasOtherVisit(ticket, changes)) return ticket;
  if (ticket.status === "resolved") throw new TicketResolvedError();
  if (changes.visitAt <= now) throw new VisitInPastError();
  return { ...respond(ticket, now), awaitsReply: false };
}

export const hasOtherVisit = (
  a: Pick<TicketDoc, "visitAt">,
  b: Pick<TicketDoc, "visitAt">,
): boolean => a.visitAt?.getTime() !== b.visitAt?.getTime();

/** @param assigneeId null: unassigned @throws TicketFinalError */
export function assign(
  ticket: TicketDoc,
  assigneeId: string | null,
  now: Date,
): TicketDoc {
  if (FINAL.includes(ticket.status)) throw new TicketFinalError(ticket.status);
  return next(assigneeId === null ? ticket : respond(ticket, now), { assigneeId }, now);
}
