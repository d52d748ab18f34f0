import { at, conflict, forbidden, invalid } from "#backbone/basics";
import { legalText } from "#shared/states";
import { type TicketStatus, ticketStates } from "./states.ts";

export const IllegalTransitionError = conflict(
  "ILLEGAL_TRANSITION",
  (from: TicketStatus, to: TicketStatus, legal: readonly TicketStatus[]) =>
    `The ticket is ${from} and can't become ${to}; ${legalText(ticketStates, from, legal)}.`,
  (_from, _to, legal) => ({ legal: [...legal] }),
);
export const DangerOpenError = conflict(
  "DANGER_OPEN",
  "A reported danger has reopened the ticket, so only the staff can close it. If the danger is over, say so in a comment.",
);
export const FalseAlarmNeededError = conflict(
  "FALSE_ALARM_NEEDED",
  "The ticket reports a danger, so it stays urgent. If there is none, declare a false alarm with POST /tickets/{id}/false-alarm.",
);
export const NoDangerError = conflict(
  "NO_DANGER",
  "The ticket has no danger, so there is no alarm to end.",
);
export const DangerUnconfirmedError = conflict(
  "DANGER_UNCONFIRMED",
  (number: number, danger: string) =>
    `Ticket ${number} reports a danger (${danger}), which this step would take off the desk. To confirm that, add its id to dangerIds.`,
);
export const ReadersUnclearError = invalid(
  "READERS_UNCLEAR",
  (question: string) => `A reporter has moved out. ${question}`,
  at("/toFormerReporter", "is required"),
);
export const NotYourStepError = forbidden(
  "STAFF_ONLY",
  (what: string) => `Only the building's staff can ${what}.`,
);
export const NotReporterError = forbidden(
  "REPORTER_ONLY",
  "Only the reporter can rate a ticket.",
);
export const StepDetailMissingError = invalid(
  "STEP_DETAIL_MISSING",
  (to: TicketStatus, field: "reason" | "resolution" | "deferUntil") =>
    `${field} is required to change the status to ${to}.`,
  (_to, field) => at(`/${field}`, "is required"),
);
export const DeferInPastError = invalid(
  "DEFER_IN_PAST",
  "deferUntil must be in the future.",
  at("/deferUntil", "must be in the future"),
);
export const VisitInPastError = invalid(
  "VISIT_IN_PAST",
  "visitAt must be in the future.",
  at("/visitAt", "must be in the future"),
);
export const TicketResolvedError = conflict(
  "TICKET_RESOLVED",
  "The ticket is resolved. Reopen it before you set a visit time.",
);
export const AssigneeNotStaffError = invalid(
  "ASSIGNEE_NOT_STAFF",
  "The assignee must be a member of this building's staff.",
  at("/assigneeId", "is not a member of the building's staff"),
);
export const TicketFinalError = conflict(
  "TICKET_FINAL",
  (status: TicketStatus) => `The ticket is ${status} and can't be changed any more.`,
);
export const NotRateableError = conflict(
  "NOT_RATEABLE",
  (status: TicketStatus) =>
    `The ticket is ${status}. It can be rated after it is resolved.`,
);
export const AlreadyRatedError = conflict(
  "ALREADY_RATED",
  "The ticket has already been rated.",
);
export const TooManyAttachmentsError = conflict(
  "TOO_MANY_ATTACHMENTS",
  (max: number) => `A ticket can have at most ${max} attachments.`,
);
export const ReporterNotResidentError = invalid(
  "REPORTER_NOT_RESIDENT",
  "The reporter must be a verified resident there. For people without an account, use caller.",
  () => at("/reporterId", "is not a resident there"),
);
export const MergeIntoItselfError = invalid(
  "MERGE_INTO_ITSELF",
  "A ticket can't be merged into itself. Name other tickets as duplicates.",
  () => at("/duplicateIds", "contains the ticket itself"),
);
export const DuplicateElsewhereError = conflict(
  "DUPLICATE_ELSEWHERE",
  (number: number) =>
    `Ticket ${number} belongs to another building. Only tickets of the same building can be merged.`,
);
export const MergedAlreadyError = conflict(
  "MERGED_ALREADY",
  (number: number, into: number) =>
    `Ticket ${number} is itself a duplicate of ticket ${into}. Merge the duplicates into that one.`,
);
export const MergeUnclearError = conflict(
  "MERGE_UNCLEAR",
  (number: number) =>
    `Ticket ${number} is resolved, but not all its new duplicates are. Send resolveDuplicates as true to resolve them, or as false to reopen it.`,
);
export const TooManyFollowersError = conflict(
  "TOO_MANY_DUPLICATES",
  (max: number) =>
    `At most ${max} tickets can be merged into another one. Create an incident and link them to it.`,
);
export const IncidentResolvedError = conflict(
  "INCIDENT_RESOLVED",
  "The incident is resolved and can't be changed any more. If the fault has returned, create a new one.",
);
export const EndInPastError = invalid(
  "END_IN_PAST",
  "expectedEndAt must be in the future.",
  at("/expectedEndAt", "must be in the future"),
);
export const ViewNotSharedError = invalid(
  "VIEW_NOT_SHARED",
  "Shared views belong to a building. Name the building.",
  () => at("/buildingId", "is required for a shared view"),
);
export const AreaNameTakenError = conflict(
  "AREA_NAME_TAKEN",
  (name: string) =>
    `The building already has a common area named ${name}. Choose another name.`,
);
export const CategoryTakenError = conflict(
  "CATEGORY_TAKEN",
  "Another team of the building is already responsible for one of these categories. Remove it there first.",
);
export const MemberNotStaffError = invalid(
  "MEMBER_NOT_STAFF",
  (_places: readonly number[]) =>
    "Only members of the building's staff can be in its teams.",
  (places) => ({
    errors: places.map((index) => ({
      path: `/members/${index}/userId`,
      message: "is not a member of the building's staff",
    })),
  }),
);
export const HoursWrongError = invalid(
  "HOURS_WRONG",
  (_path: string) =>
    "Each period must end later than it begins, and the periods of a day must be in order without overlaps.",
  (path) => at(path, "are not in order or overlap"),
);
export const HolidaysUnknownError = invalid(
  "HOLIDAYS_UNKNOWN",
  (what: "country" | "region") =>
    `No public holidays are available for this ${what}. Enter the days individually.`,
  (what) => at(`/holidays/${what}`, "is unknown"),
);
