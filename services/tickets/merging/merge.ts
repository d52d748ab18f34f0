/**
 * The rules for merging tickets that report the same problem. Staff then work only on the main ticket. The duplicates
 * follow its status, so that every reporter stays informed.
 */

import { DANGERS, type Danger } from "#shared/danger/kinds";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import {
  findActiveDanger,
  forgetEndedDangers,
  getDangerReportTime,
  hasOwnDanger,
} from "../danger.ts";
import { prioritise } from "../edits.ts";
import {
  DuplicateElsewhereError,
  MergedAlreadyError,
  MergeIntoItselfError,
  MergeUnclearError,
  TicketFinalError,
} from "../errors.ts";
import { buildReplyMark, listAwaitingIds, type TicketDoc } from "../model.ts";
import { mergeDeadlines, type Priority, pauseClock } from "../sla.ts";
import { ACTIVE_STATUSES, FINAL_STATUSES } from "../states.ts";
import { applyAutomaticChange, recordFirstResponse } from "../transitions.ts";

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
export function checkMainTicket(mainTicket: TicketDoc): void {
  if (FINAL_STATUSES.includes(mainTicket.status))
    throw new TicketFinalError(mainTicket.status);
  if (mainTicket.mergedInto)
    throw new MergedAlreadyError(mainTicket.number, mainTicket.mergedInto.number);
}

const PRIORITIES_BY_URGENCY: readonly Priority[] = ["urgent", "high", "normal", "low"];
const getUrgencyRank = ({ priority }: TicketDoc): number =>
  PRIORITIES_BY_URGENCY.indexOf(priority);

const isActive = ({ status }: TicketDoc): boolean => ACTIVE_STATUSES.includes(status);

/**
 * Returns true if a deferred or resolved main ticket must return to the desk for these unresolved duplicates.
 * @throws MergeUnclearError if the duplicates would be resolved although nobody has chosen that
 */
function mustReopen(
  mainTicket: TicketDoc,
  duplicates: readonly TicketDoc[],
  resolveDuplicates: boolean | undefined,
): boolean {
  if (isActive(mainTicket) || duplicates.length === 0) return false;
  const returnsEarlier = ({ deferUntil }: TicketDoc): boolean =>
    !!deferUntil && !!mainTicket.deferUntil && deferUntil < mainTicket.deferUntil;
  const isMoreUrgent = (ticket: TicketDoc): boolean =>
    (isActive(ticket) || returnsEarlier(ticket)) &&
    (getUrgencyRank(ticket) < getUrgencyRank(mainTicket) ||
      findActiveDanger(ticket) !== undefined);
  if (mainTicket.status === "deferred") return duplicates.some(isMoreUrgent);
  // A merge never resolves a danger, not even a deferred one.
  if (duplicates.some(findActiveDanger)) return true;
  if (resolveDuplicates !== undefined) return !resolveDuplicates;
  if (duplicates.some(isMoreUrgent)) return true;
  throw new MergeUnclearError(mainTicket.number);
}

function mergeDangers(
  mainTicket: TicketDoc,
  mergedTickets: readonly TicketDoc[],
): Partial<TicketDoc> {
  const activeDangers = mergedTickets.map(findActiveDanger);
  const mostSeriousDanger = [...DANGERS, "other" as const].find((kind) =>
    activeDangers.includes(kind),
  );
  if (!mostSeriousDanger) return {};
  const reports = mergedTickets.filter(
    (ticket) => findActiveDanger(ticket) === mostSeriousDanger,
  );
  return {
    toldDanger: mostSeriousDanger,
    dangers: [...new Set(mergedTickets.flatMap(({ dangers = [] }) => dangers))],
    dangerAt: new Date(
      Math.min(...reports.map((ticket) => getDangerReportTime(ticket).getTime())),
    ),
    isDangerInherited: !hasOwnDanger(mainTicket),
  };
}

/**
 * Returns the main ticket after a merge. Staff won't see the duplicates in their list, so the main ticket takes over
 * what makes the unresolved ones urgent:
 * - the highest priority, the earliest deadlines and the most serious danger
 * - the `awaitsReply` flag
 * - an assignee and an upcoming visit, if the main ticket has none
 * @throws MergeUnclearError
 */
export function absorbDuplicates(
  mainTicket: TicketDoc,
  duplicates: readonly TicketDoc[],
  now: Date,
  resolveDuplicates?: boolean,
): TicketDoc {
  const duplicatesToMerge = duplicates
    .filter(({ status }) => status !== "resolved")
    .toSorted((a, b) => getUrgencyRank(a) - getUrgencyRank(b));
  const baseTicket = mustReopen(mainTicket, duplicatesToMerge, resolveDuplicates)
    ? applyAutomaticChange(mainTicket, { to: "open" }, now)
    : mainTicket;
  const mergedTickets = [
    baseTicket,
    ...(baseTicket.status === "resolved" ? [] : duplicatesToMerge),
  ];
  const assignedTicket =
    mergedTickets.find(({ assigneeId }) => assigneeId !== null) ?? baseTicket;
  const priority =
    PRIORITIES_BY_URGENCY[Math.min(...mergedTickets.map(getUrgencyRank))] ??
    baseTicket.priority;
  const merged: TicketDoc = {
    ...baseTicket,
    ...mergeDangers(mainTicket, mergedTickets),
    priority,
    assigneeId: assignedTicket.assigneeId,
    teamId: assignedTicket.teamId ?? baseTicket.teamId,
    visitAt:
      mergedTickets.find(({ visitAt }) => visitAt && visitAt > now)?.visitAt ??
      baseTicket.visitAt ??
      null,
    ...buildReplyMark([baseTicket, ...duplicates].flatMap(listAwaitingIds)),
    sla: mergeDeadlines(baseTicket, mergedTickets.slice(1), priority, now),
    version: mainTicket.version + 1,
    updatedAt: now,
  };
  return assignedTicket === baseTicket ? merged : recordFirstResponse(merged, now);
}

const findDangerOnceOpen = (ticket: TicketDoc): Danger | undefined =>
  findActiveDanger({ ...ticket, status: "open" });

/**
 * Returns the duplicate after the merge. It takes the main ticket's status, assignee and visit, and its own deadlines
 * are paused. A resolved danger does not return with that status, unless the main ticket has the same one.
 * @throws MergeIntoItselfError, DuplicateElsewhereError, TicketFinalError
 */
export function markAsDuplicate(
  duplicate: TicketDoc,
  mainTicket: TicketDoc,
  now: Date,
): TicketDoc {
  if (duplicate._id === mainTicket._id) throw new MergeIntoItselfError();
  if (duplicate.buildingId !== mainTicket.buildingId)
    throw new DuplicateElsewhereError(duplicate.number);
  if (FINAL_STATUSES.includes(duplicate.status))
    throw new TicketFinalError(duplicate.status);
  const { assigneeId, status, resolution, deferUntil } = mainTicket;
  const isResolved = duplicate.status === "resolved";
  const danger = findDangerOnceOpen(duplicate);
  const ticket =
    isResolved && danger && danger !== findDangerOnceOpen(mainTicket)
      ? { ...prioritise(duplicate, "normal", now), version: duplicate.version }
      : duplicate;
  const { sla, calendar } = ticket;
  return revise(ticket, now, {
    ...(isResolved && status !== "resolved" && forgetEndedDangers(ticket)),
    assigneeId,
    teamId: mainTicket.teamId,
    status,
    resolution,
    deferUntil,
    visitAt: mainTicket.visitAt ?? null,
    ...buildReplyMark(listAwaitingIds(duplicate).filter((id) => id === duplicate._id)),
    mergedInto: { id: mainTicket._id, number: mainTicket.number },
    reason: fillReason(REASONS.merged, mainTicket.number),
    sla: {
      first_response: pauseClock(sla.first_response, calendar, now),
      solution: pauseClock(sla.solution, calendar, now),
    },
    stepAt: now,
  });
}
