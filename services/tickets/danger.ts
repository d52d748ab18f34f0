/**
 * The rules for dangers, such as a gas leak. A reported danger makes its ticket urgent immediately, without waiting for
 * a person or an AI provider.
 */
import { getDangerAdvice } from "#shared/danger/advice";
import { type Danger, type DetectedDanger, toReportedDanger } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { revise } from "#shared/revise";
import { DangerUnconfirmedError } from "./errors.ts";
import type { TicketDoc } from "./model.ts";
import type { DangerAdvice } from "./schemas.ts";
import { recalculate } from "./sla.ts";
import { DONE_STATUSES } from "./states.ts";

export const detectDangers = ({
  title,
  description,
}: Pick<TicketDoc, "title" | "description">): DetectedDanger[] =>
  recogniseDangers(`${title}\n${description}`);

/**
 * Returns the danger to alert the staff to. Returns undefined if there is none, or if the alarm was suppressed because
 * the reporter had reached their daily limit of alarms.
 */
export const findAlarmDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.isAlarmWithheld ? undefined : ticket.toldDanger;

/**
 * Returns the ticket fields for these detected dangers: all kinds so far (`dangers`), and the one that alerts name
 * (`toldDanger`). Returns an empty object if no danger was detected.
 * @param detectedDangers the dangers found in a text, the most serious first
 */
export const buildDangerFields = (
  detectedDangers: readonly DetectedDanger[],
  earlierDangers: readonly Danger[] = [],
): Pick<TicketDoc, "dangers" | "toldDanger"> =>
  detectedDangers[0]
    ? {
        dangers: [
          ...new Set([...detectedDangers.map(({ kind }) => kind), ...earlierDangers]),
        ],
        toldDanger: toReportedDanger(detectedDangers[0]),
      }
    : {};

export type Alarm = Pick<TicketDoc, "dangers" | "toldDanger" | "isAlarmWithheld">;

/**
 * Returns the alarm for those detected dangers that are new for this ticket, or undefined if none is new. A kind of
 * danger normally causes only one alarm. So after a false alarm, detecting the same kind again
 * does not make it urgent.
 */
export function findNewDanger(
  ticket: TicketDoc,
  detectedDangers: readonly DetectedDanger[],
): Alarm | undefined {
  const { dangers = [] } = ticket;
  // An uncertain detection is shown as the danger `other`, with only general safety advice. If a later text clearly
  // reports the danger, it therefore counts as new, even if its kind is already in `dangers`.
  const isActiveDangerUnspecified = findActiveDanger(ticket) === "other";
  const newDangers = detectedDangers.filter(
    (detectedDanger) =>
      !dangers.includes(detectedDanger.kind) ||
      (isActiveDangerUnspecified && toReportedDanger(detectedDanger) !== "other"),
  );
  if (!newDangers[0]) return undefined;
  // An uncertain detection does not replace the ticket's active danger, so that people still see the specific safety
  // advice for the active danger.
  const activeDanger = newDangers[0].isSure ? undefined : findActiveDanger(ticket);
  return {
    ...buildDangerFields(newDangers, dangers),
    ...(activeDanger && { toldDanger: activeDanger }),
    isAlarmWithheld: false,
  };
}

/**
 * Returns the alarm for a ticket that a user has marked as an emergency. Unlike a detected danger, this makes the
 * ticket urgent every time. The ticket's list of detected `dangers` stays unchanged, so detecting one later still
 * causes an alarm.
 */
export const declareEmergency = (
  ticket: TicketDoc,
  [detectedDanger]: readonly DetectedDanger[],
  isAlarmWithheld: boolean,
): Alarm => ({
  toldDanger: detectedDanger?.isSure
    ? detectedDanger.kind
    : (findActiveDanger(ticket) ?? "other"),
  isAlarmWithheld,
});

export function applyAlarm(ticket: TicketDoc, alarm: Alarm, now: Date): TicketDoc {
  return revise(ticket, now, {
    ...alarm,
    // `dangerAt` is when the danger was first reported. It is kept if the same danger is still active, so that staff
    // see how long it has existed.
    ...(alarm.toldDanger !== findActiveDanger(ticket) && { dangerAt: now }),
    isDangerInherited: false,
    isReopenedWithoutAlarm: false,
    priority: "urgent",
    sla: recalculate(ticket, { priority: "urgent" }, now),
  });
}

/**
 * Returns true if a danger that the AI has found in a text may still cause an alarm. The AI's result arrives some time
 * after the text was written (`writtenAt`). It is ignored if the ticket is done, if staff have set the priority since,
 * or if an alarm has already made the ticket urgent.
 */
export function canAiRaiseAlarm(ticket: TicketDoc, writtenAt: Date): boolean {
  const { status, priority, prioritisedAt } = ticket;
  const isPrioritisedByStaff = prioritisedAt !== undefined && prioritisedAt >= writtenAt;
  const hasAlarm = priority === "urgent" && findAlarmDanger(ticket) !== undefined;
  return !DONE_STATUSES.includes(status) && !isPrioritisedByStaff && !hasAlarm;
}

/**
 * Returns the ticket's danger while it is active. A danger ends when the ticket is resolved, closed or cancelled, or
 * when staff declare a false alarm, which lowers its priority.
 */
export const findActiveDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.priority === "urgent" && !DONE_STATUSES.includes(ticket.status)
    ? ticket.toldDanger
    : undefined;

/**
 * Returns the fields for a resolved ticket that is reopened. If its danger does not return with it, because its priority
 * was lowered, the ticket forgets the kinds that it has had, so that a new report of them causes an alarm.
 */
export const forgetEndedDangers = (ticket: TicketDoc): Pick<TicketDoc, "dangers"> =>
  ticket.dangers && ticket.priority !== "urgent" ? { dangers: [] } : {};

export const hasOwnDanger = (ticket: TicketDoc): boolean =>
  findActiveDanger(ticket) !== undefined && !ticket.isDangerInherited;

/**
 * Checks a step that takes many tickets off the desk, among which a danger is easily overlooked.
 * @param dangerIds the tickets whose danger the caller has seen
 * @throws DangerUnconfirmedError if the ticket has a danger, and is not among them
 */
export function checkDangerSeen(
  ticket: TicketDoc,
  dangerIds: readonly string[] = [],
): void {
  const danger = findActiveDanger(ticket);
  if (danger && !dangerIds.includes(ticket._id))
    throw new DangerUnconfirmedError(ticket.number, danger);
}

export const getDangerReportTime = (ticket: TicketDoc): Date =>
  ticket.dangerAt ?? ticket.createdAt;

export function viewAdvice(kind: Danger, locale?: string): DangerAdvice {
  const { name, now } = getDangerAdvice(kind, locale);
  return { kind, name, advice: now };
}

export function viewDanger(ticket: TicketDoc, locale?: string) {
  const kind = findActiveDanger(ticket);
  if (kind === undefined) return null;
  const { isAlarmWithheld, isReopenedWithoutAlarm } = ticket;
  return {
    ...viewAdvice(kind, locale),
    reportedAt: getDangerReportTime(ticket).toISOString(),
    ...(isAlarmWithheld && { isAlarmWithheld }),
    ...(isReopenedWithoutAlarm && { isReopenedWithoutAlarm }),
  };
}

export const viewDeniedDanger = (
  { deniedDangers }: Pick<TicketDoc, "deniedDangers">,
  locale?: string,
): { deniedDanger?: DangerAdvice } =>
  deniedDangers?.[0] ? { deniedDanger: viewAdvice(deniedDangers[0], locale) } : {};
