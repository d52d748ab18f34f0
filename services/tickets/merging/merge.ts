/**
 * Several people may report the same problem. Staff work on one ticket; the duplicates follow its status, so every
 * reporter is informed.
 */

import { DANGERS } from "#shared/danger/kinds";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { dangerReportedAt, findStandingDanger, hasOwnDanger } from "../danger.ts";
import {
  DuplicateElsewhereError,
  MergedAlreadyError,
  MergeIntoItselfError,
  TicketFinalError,
} from "../errors.ts";
import { dueStep, respond, type TicketDoc } from "../model.ts";
import { type ClockName, type Priority, pause, type SlaClock } from "../sla.ts";
import { FINAL, TO_DO } from "../states.ts";

/** Limit, because all duplicates change in the same transaction. */
export const MOST_FOLLOWERS = 50;

/** @throws TicketFinalError, MergedAlreadyError if the ticket is itself a duplicate */
export function checkMain(main: TicketDoc): void {
  if (FINAL.includes(main.status)) throw new TicketFinalError(main.status);
  if (main.mergedInto) throw new MergedAlreadyError(main.number, main.mergedInto.number);
}

const PRIORITIES: readonly Priority[] = ["urgent", "high", "normal", "low"];
const rank = ({ priority }: TicketDoc): number => PRIORITIES.indexOf(priority);

const isOnDesk = ({ status }: TicketDoc): boolean => TO_DO.includes(status);

/** A clock that has stopped keeps its state. */
function chooseEarliest(
  name: ClockName,
  main: TicketDoc,
  others: readonly TicketDoc[],
): SlaClock {
  if (main.sla[name].leftMs !== null) return main.sla[name];
  return others
    .map(({ sla }) => sla[name])
    .filter(({ leftMs }) => leftMs === null)
    .reduce((best, one) => (one.dueAt < best.dueAt ? one : best), main.sla[name]);
}

function mergeDangers(main: TicketDoc, all: readonly TicketDoc[]): Partial<TicketDoc> {
  const standing = all.map(findStandingDanger);
  const toldDanger = [...DANGERS, "other" as const].find((kind) =>
    standing.includes(kind),
  );
  if (!toldDanger) return {};
  const reports = all.filter((one) => findStandingDanger(one) === toldDanger);
  return {
    toldDanger,
    dangers: [...new Set(all.flatMap(({ dangers = [] }) => dangers))],
    dangerAt: new Date(
      Math.min(...reports.map((one) => dangerReportedAt(one).getTime())),
    ),
    isDangerInherited: !hasOwnDanger(main),
  };
}

/**
 * The duplicates leave the desk, so the main ticket takes over what made them pressing: the highest priority, the
 * earliest deadlines, the gravest danger, a reply that is awaited, and an assignee and a coming visit if it has none.
 */
export function absorb(
  main: TicketDoc,
  duplicates: readonly TicketDoc[],
  now: Date,
): TicketDoc {
  const others = duplicates
    .filter(({ status }) => status !== "resolved")
    .toSorted((a, b) => rank(a) - rank(b));
  const isPressing = (one: TicketDoc): boolean =>
    isOnDesk(one) && (rank(one) < rank(main) || findStandingDanger(one) !== undefined);
  const base =
    !isOnDesk(main) && others.some(isPressing)
      ? dueStep(main, { to: "open" }, now)
      : main;
  const all = [base, ...(base.status === "resolved" ? [] : others)];
  const inCharge = all.find(({ assigneeId }) => assigneeId !== null) ?? base;
  const merged: TicketDoc = {
    ...base,
    ...mergeDangers(main, all),
    priority: PRIORITIES[Math.min(...all.map(rank))] ?? base.priority,
    assigneeId: inCharge.assigneeId,
    teamId: inCharge.teamId ?? base.teamId ?? null,
    visitAt:
      all.find(({ visitAt }) => visitAt && visitAt > now)?.visitAt ??
      base.visitAt ??
      null,
    awaitsReply: [base, ...duplicates].some(({ awaitsReply }) => awaitsReply),
    sla: {
      first_response: chooseEarliest("first_response", base, others),
      solution: chooseEarliest("solution", base, others),
    },
    version: main.version + 1,
    updatedAt: now,
  };
  return inCharge === base ? merged : respond(merged, now);
}

/** @throws MergeIntoItselfError, DuplicateElsewhereError, TicketFinalError */
export function follow(duplicate: TicketDoc, main: TicketDoc, now: Date): TicketDoc {
  if (duplicate._id === main._id) throw new MergeIntoItselfError();
  if (duplicate.buildingId !== main.buildingId)
    throw new DuplicateElsewhereError(duplicate.number);
  if (FINAL.includes(duplicate.status)) throw new TicketFinalError(duplicate.status);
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
      first_response: pause(sla.first_response, calendar, now),
      solution: pause(sla.solution, calendar, now),
    },
    stepAt: now,
  });
}
