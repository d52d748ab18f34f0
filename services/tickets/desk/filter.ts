/** Converts the filters of a request, except the text, to a MongoDB filter. */
import type { Filter } from "mongodb";
import type { TicketDoc } from "../model.ts";
import { TO_DO } from "../states.ts";
import { NOBODY, PRIORITIES } from "./desk.ts";
import type { DeskFilter } from "./schemas.ts";

const equal = (field: string, value: unknown): Filter<TicketDoc>[] =>
  value === undefined ? [] : [{ [field]: value }];
const among = (
  field: string,
  values: readonly unknown[] | undefined,
): Filter<TicketDoc>[] =>
  values === undefined ? [] : [{ [field]: { $in: [...values] } }];
const within = (field: string, from?: string, to?: string): Filter<TicketDoc>[] => [
  ...(from === undefined ? [] : [{ [field]: { $gte: new Date(from) } }]),
  ...(to === undefined ? [] : [{ [field]: { $lt: new Date(to) } }]),
];

/** When a ticket was resolved or cancelled, or else null. Closing a resolved one does not move that time. */
export const ENDED_AT = {
  $cond: [
    { $in: ["$status", ["resolved", "closed", "cancelled"]] },
    { $ifNull: ["$sla.solution.metAt", "$stepAt"] },
    null,
  ],
};

function ended({ endedFrom, endedTo }: DeskFilter): Filter<TicketDoc>[] {
  if (endedFrom === undefined && endedTo === undefined) return [];
  const from = { $expr: { $gte: [ENDED_AT, new Date(endedFrom ?? 0)] } };
  return endedTo ? [from, { $expr: { $lt: [ENDED_AT, new Date(endedTo)] } }] : [from];
}

/** Tickets of earlier releases have only `dangers`. */
const OPEN_DANGER: Filter<TicketDoc> = {
  status: { $in: TO_DO },
  "desk.rank": PRIORITIES.indexOf("urgent"),
  $or: [{ toldDanger: { $exists: true } }, { "dangers.0": { $exists: true } }],
};

export type ListFilter = DeskFilter & { danger?: boolean };

export function filterOf(asked: ListFilter, now: Date): Filter<TicketDoc>[] {
  const person = asked.assigneeId === "none" ? NOBODY : asked.assigneeId;
  return [
    ...among("status", asked.status),
    ...among(
      "desk.rank",
      asked.priority?.map((priority) => PRIORITIES.indexOf(priority)),
    ),
    ...among("category", asked.category),
    ...equal("unitId", asked.unitId),
    ...equal("desk.assignee", person),
    ...equal("desk.team", asked.teamId === "none" ? NOBODY : asked.teamId),
    ...equal("desk.breached", asked.breached),
    ...(asked.awaitsReply === false
      ? [{ awaitsReply: { $ne: true } }]
      : equal("awaitsReply", asked.awaitsReply)),
    ...overdue(asked.overdue, now),
    ...(asked.danger === true ? [OPEN_DANGER] : []),
    ...(asked.danger === false ? [{ $nor: [OPEN_DANGER] }] : []),
    ...within("createdAt", asked.createdFrom, asked.createdTo),
    ...ended(asked),
    ...within("desk.dueAt", asked.dueFrom, asked.dueTo),
  ];
}

function overdue(asked: boolean | undefined, now: Date): Filter<TicketDoc>[] {
  if (asked === undefined) return [];
  return asked
    ? [{ "desk.runs": true, "desk.dueAt": { $lt: now } }]
    : [{ $or: [{ "desk.runs": false }, { "desk.dueAt": { $gte: now } }] }];
}
