/** Converts the filters of a request to MongoDB conditions. The text filter is handled separately. */
import type { Filter } from "mongodb";
import type { TicketDoc } from "../model.ts";
import { ACTIVE_STATUSES } from "../states.ts";
import { PRIORITIES, UNASSIGNED } from "./desk.ts";
import type { DeskFilter } from "./schemas.ts";

const matchValue = (field: string, value: unknown): Filter<TicketDoc>[] =>
  value === undefined ? [] : [{ [field]: value }];
const matchAny = (
  field: string,
  values: readonly unknown[] | undefined,
): Filter<TicketDoc>[] =>
  values === undefined ? [] : [{ [field]: { $in: [...values] } }];
const matchTimeRange = (
  field: string,
  from?: string,
  to?: string,
): Filter<TicketDoc>[] => [
  ...(from === undefined ? [] : [{ [field]: { $gte: new Date(from) } }]),
  ...(to === undefined ? [] : [{ [field]: { $lt: new Date(to) } }]),
];

/**
 * An aggregation expression for the time at which a ticket was resolved or cancelled, or null if it was neither.
 * Closing a resolved ticket does not change that time.
 */
export const ENDED_AT = {
  $cond: [
    { $in: ["$status", ["resolved", "closed", "cancelled"]] },
    { $ifNull: ["$sla.solution.metAt", "$stepAt"] },
    null,
  ],
};

function matchEndTime({ endedFrom, endedTo }: DeskFilter): Filter<TicketDoc>[] {
  if (endedFrom === undefined && endedTo === undefined) return [];
  const from = { $expr: { $gte: [ENDED_AT, new Date(endedFrom ?? 0)] } };
  return endedTo ? [from, { $expr: { $lt: [ENDED_AT, new Date(endedTo)] } }] : [from];
}

/** Matches the tickets that are open or in progress, are urgent, and report a danger. */
const OPEN_DANGER: Filter<TicketDoc> = {
  status: { $in: ACTIVE_STATUSES },
  "desk.rank": PRIORITIES.indexOf("urgent"),
  toldDanger: { $exists: true },
};

export type ListFilter = DeskFilter & { danger?: boolean; visit?: boolean };

export function buildConditions(params: ListFilter, now: Date): Filter<TicketDoc>[] {
  const assignee = params.assigneeId === "none" ? UNASSIGNED : params.assigneeId;
  return [
    ...matchAny("status", params.status),
    ...matchAny(
      "desk.rank",
      params.priority?.map((priority) => PRIORITIES.indexOf(priority)),
    ),
    ...matchAny("category", params.category),
    ...matchValue("unitId", params.unitId),
    ...matchValue("desk.assignee", assignee),
    ...matchValue("desk.team", params.teamId === "none" ? UNASSIGNED : params.teamId),
    ...matchValue("desk.breached", params.breached),
    ...(params.awaitsReply === false
      ? [{ awaitsReply: { $ne: true } }]
      : matchValue("awaitsReply", params.awaitsReply)),
    ...matchOverdue(params.overdue, now),
    ...(params.danger === true ? [OPEN_DANGER] : []),
    ...(params.danger === false ? [{ $nor: [OPEN_DANGER] }] : []),
    ...matchTimeRange("createdAt", params.createdFrom, params.createdTo),
    ...matchEndTime(params),
    ...matchTimeRange("desk.dueAt", params.dueFrom, params.dueTo),
  ];
}

function matchOverdue(isOverdue: boolean | undefined, now: Date): Filter<TicketDoc>[] {
  if (isOverdue === undefined) return [];
  return isOverdue
    ? [{ "desk.runs": true, "desk.dueAt": { $lt: now } }]
    : [{ $or: [{ "desk.runs": false }, { "desk.dueAt": { $gte: now } }] }];
}
