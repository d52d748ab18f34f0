/**
 * The rules for merging tickets that report the same problem. Staff then work only on the main ticket. The duplicates
 * follow its status, so that every reporter stays informed.
 */

import { DANGERS } from "#shared/danger/kinds";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { findActiveDanger, getDangerReportTime, hasOwnDanger } from "../danger.ts";
import {
  DuplicateElsewhereError,
  MergedAlreadyError,
  MergeIntoItselfError,
  TicketFinalError,
} from "../errors.ts";
import { applyAutomaticChange, recordFirstResponse, type TicketDoc } from "../model.ts";
import { type ClockName, type Priority, pauseClock, type SlaClock } from "../sla.ts";
import { ACTIVE_STATUSES, FINAL_STATUSES } from "../states.ts";

/**
 * The maximum number of duplicates of one ticket. It is limited because they all change in the main ticket's
 * transaction.
 */
export const MAX_DUPLICATES = 50;

/**
 * Checks that other tickets can be merged into this ticket.
 * @throws TicketFinalError if it is closed or cancelled
 * @throws MergedAlreadyError if it is itself a duplicate
 */
export function checkMainTicket(main: TicketDoc): void {
  if (FINAL_STATUSES.includes(main.status)) throw new TicketFinalError(main.status);
  if (main.mergedInto) throw new MergedAlreadyError(main.number, main.mergedInto.number);
}

const PRIORITIES_BY_URGENCY: readonly Priority[] = ["urgent", "high", "normal", "low"];
const getUrgencyRank = ({ priority }: TicketDoc): number =>
  PRIORITIES_BY_URGENCY.indexOf(priority);

const isActive = ({ status }: TicketDoc): boolean => ACTIVE_STATUSES.includes(status);

/**
 * Returns the running deadline clock that is due first among the main ticket and its duplicates. If the main ticket's
 * clock is stopped, that clock is returned unchanged.
 */
function chooseEarliestClock(
  name: ClockName,
  main: TicketDoc,
  duplicatesToMerge: readonly TicketDoc[],
): SlaClock {
  if (main.sla[name].leftMs !== null) return main.sla[name];
  return duplicatesToMerge
    .map(({ sla }) => sla[name])
    .filter(({ leftMs }) => leftMs === null)
    .reduce(
      (earliest, clock) => (clock.dueAt < earliest.dueAt ? clock : earliest),
      main.sla[name],
    );
}

function mergeDangers(
  main: TicketDoc,
  mergedTickets: readonly TicketDoc[],
): Partial<TicketDoc> {
  const activeDangers = mergedTickets.map(findActiveDanger);
  const toldDanger = [...DANGERS, "other" as const].find((kind) =>
    activeDangers.includes(kind),
  );
  if (!toldDanger) return {};
  const reports = mergedTickets.filter(
    (ticket) => findActiveDanger(ticket) === toldDanger,
  );
  return {
    toldDanger,
    dangers: [...new Set(mergedTickets.flatMap(({ dangers = [] }) => dangers))],
    dangerAt: new Date(
      Math.min(...reports.map((ticket) => getDangerReportTime(ticket).getTime())),
    ),
    isDangerInherited: !hasOwnDanger(main),
  };
}

/**
 * Returns the main ticket after a merge. Staff won't see the duplicates in their list, so the main ticket takes over
 * what makes them urgent:
 * - the highest priority, the earliest deadlines and the most serious danger
 * - the `awaitsReply` flag
 * - an assignee and an upcoming visit, if the main ticket has none
 */
export function absorbDuplicates(
  main: TicketDoc,
  duplicates: readonly TicketDoc[],
  now: Date,
): TicketDoc {
  const duplicatesToMerge = duplicates
    .filter(({ status }) => status !== "resolved")
    .toSorted((a, b) => getUrgencyRank(a) - getUrgencyRank(b));
  const isMoreUrgent = (ticket: TicketDoc): boolean =>
    isActive(ticket) &&
    (getUrgencyRank(ticket) < getUrgencyRank(main) ||
      findActiveDanger(ticket) !== undefined);
  const baseTicket =
    !isActive(main) && duplicatesToMerge.some(isMoreUrgent)
      ? applyAutomaticChange(main, { to: "open" }, now)
      : main;
  const mergedTickets = [
    baseTicket,
    ...(baseTicket.status === "resolved" ? [] : duplicatesToMerge),
  ];
  const assignedTicket =
    mergedTickets.find(({ assigneeId }) => assigneeId !== null) ?? baseTicket;
  const merged: TicketDoc = {
    ...baseTicket,
    ...mergeDangers(main, mergedTickets),
    priority:
      PRIORITIES_BY_URGENCY[Math.min(...mergedTickets.map(getUrgencyRank))] ??
      baseTicket.priority,
    assigneeId: assignedTicket.assigneeId,
    teamId: assignedTicket.teamId ?? baseTicket.teamId ?? null,
    visitAt:
      mergedTickets.find(({ visitAt }) => visitAt && visitAt > now)?.visitAt ??
      baseTicket.visitAt ??
      null,
    awaitsReply: [baseTicket, ...duplicates].some(({ awaitsReply }) => awaitsReply),
    sla: {
      first_response: chooseEarliestClock(
        "first_response",
        baseTicket,
        duplicatesToMerge,
      ),
      solution: chooseEarliestClock("solution", baseTicket, duplicatesToMerge),
    },
    version: main.version + 1,
    updatedAt: now,
  };
  return assignedTicket === baseTicket ? merged : recordFirstResponse(merged, now);
}

/**
 * Returns the duplicate after the merge. It takes the main ticket's status, assignee and visit, and its own deadlines
 * are paused.
 * @throws MergeIntoItselfError, DuplicateElsewhereError, TicketFinalError
 */
export function markAsDuplicate(
  duplicate: TicketDoc,
  main: TicketDoc,
  now: Date,
): TicketDoc {
  if (duplicate._id === main._id) throw new MergeIntoItselfError();
  if (duplicate.buildingId !== main.buildingId)
    throw new DuplicateElsewhereError(duplicate.number);
  if (FINAL_STATUSES.includes(duplicate.status))
    throw new TicketFinalError(duplicate.status);
  const { sla, calendar } = duplicate;
  const { assigneeId, status, resolution, deferUntil } = main;
  return revise(duplicate, now, {
    assigneeId,
    teamId: main.teamId ?? null,
    status,
    resolution,
    deferUntil,
    visitAt: main.visitAt ?? null,
    mergedInto: { id: main._id, number: main.number },
    reason: fillReason(REASONS.merged, main.number),
    sla: {
      first_response: pauseClock(sla.first_response, calendar, now),
      solution: pauseClock(sla.solution, calendar, now),
    },
    stepAt: now,
  });
}
