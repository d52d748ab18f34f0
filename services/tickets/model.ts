/** The types of tickets and comments, and the fields with which they begin. */

import { newId } from "#backbone/basics";
import type { Calendar } from "#shared/business-time";
import type { ParamsOf } from "#shared/contract";
import type { Danger } from "#shared/danger/kinds";
import type { ResourceDoc } from "#shared/fields";
import type { Caller, Category, Source } from "./schemas.ts";
import { type Priority, type Sla, startSla, type Targets } from "./sla.ts";
import type { TicketStatus } from "./states.ts";

export interface TicketDoc extends ResourceDoc {
  number: number;
  buildingId: string;
  /** The id of the unit or common area that has the problem. */
  unitId: string;
  /** The user who reported the ticket, or null if that user has deleted their account. */
  reporterId: string | null;
  /** The kinds of danger that have been found in the ticket's texts, the latest first. They cause no second alarm. */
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
  recordedById: string | null;
  caller: Caller | null;
  /**
   * True if a member of staff has recorded the ticket for a caller, or about a place where they don't live. The member
   * of staff is then stored as the reporter, but does not get a reporter's access to the ticket.
   */
  isForBuilding?: boolean;
  /** The team that is responsible for the ticket. */
  teamId: string | null;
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
  /** The service hours that the building allows for the first response and the solution. */
  targets: Targets;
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
  /** When `reporterLeft` was last compared with the reporter's residencies. Only migrations read it. */
  residencyCheckedAt?: Date;
  /**
   * The marketplace job in which a provider works on the ticket. It is absent if there never was a job, and null if the
   * job was cancelled.
   */
  work?: ContractorWork | null;
  /** The main ticket, if this ticket was merged into another as a duplicate. */
  mergedInto: { id: string; number: number } | null;
  /** The incident that caused the problem. */
  incident: { id: string; title: string } | null;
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
  /** True while the job is neither completed nor cancelled. */
  isOpen: boolean;
  /** The job's version in the last handled event. Events with the same or a lower version are ignored. */
  version: number;
}

export const NOT_FOR_BUILDING = { isForBuilding: { $ne: true } };

/** Returns true if no resident follows the ticket as its reporter. The unit's residents are then told of visits. */
export const lacksResident = (ticket: TicketDoc): boolean =>
  Boolean(ticket.reporterLeft || ticket.reporterId === null || ticket.isForBuilding);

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
  extends Pick<TicketDoc, "buildingId" | "calendar" | "targets">,
    Partial<
      Pick<
        TicketDoc,
        | "source"
        | "recordedById"
        | "caller"
        | "isForBuilding"
        | "teamId"
        | "assigneeId"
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
    sla: startSla(priority, origin, now),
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
   * Set if the reporter tried to cancel a ticket although it, or the reason, reports a danger. The ticket stayed open, and this comment holds
   * the reporter's reason.
   */
  isWithdrawal?: true;
  /**
   * Set if the comment's author has stated that nobody is in danger. It lists the dangers that the automatic check of
   * the comment's text found despite that statement.
   */
  deniedDangers?: Danger[];
}

export const newComment = (
  ticketId: string,
  authorId: string,
  body: string,
  now: Date,
  fields: Partial<CommentDoc>,
): CommentDoc => ({
  _id: newId(),
  ticketId,
  authorId,
  body: body.trim(),
  visibility: "public",
  ...fields,
  version: 1,
  createdAt: now,
  updatedAt: now,
});
