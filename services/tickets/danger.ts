/**
 * The rules for dangers, such as a gas leak. A reported danger makes its ticket urgent immediately, without waiting for
 * a person or an AI provider.
 */
import { getDangerAdvice } from "#shared/danger/advice";
import { type Danger, type DetectedDanger, toReportedDanger } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { revise } from "#shared/revise";
import type { TicketDoc } from "./model.ts";
import type { DangerAdvice } from "./schemas.ts";
import { reprioritise } from "./sla.ts";
import { DONE_STATUSES } from "./states.ts";

export const detectDangers = ({
  title,
  description,
}: Pick<TicketDoc, "title" | "description">): DetectedDanger[] =>
  recogniseDangers(`${title}\n${description}`);

/**
 * Returns the danger that the ticket's alerts and safety advice name, or undefined if the ticket has never had a
 * danger.
 */
export const getAnnouncedDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.toldDanger ?? ticket.dangers?.[0];

/**
 * Returns the danger to alert the staff to. Returns undefined if there is none, or if the reporter's daily limit has
 * suppressed the alarm.
 */
export const findAlarmDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.isAlarmWithheld ? undefined : getAnnouncedDanger(ticket);

/**
 * Returns the ticket's fields that record these findings, or an empty object if there are no findings.
 * @param findings the dangers found in a text, the most serious first
 */
export const buildDangerFields = (
  findings: readonly DetectedDanger[],
  earlierDangers: readonly Danger[] = [],
): Pick<TicketDoc, "dangers" | "toldDanger"> =>
  findings[0]
    ? {
        dangers: [...new Set([...findings.map(({ kind }) => kind), ...earlierDangers])],
        toldDanger: toReportedDanger(findings[0]),
      }
    : {};

export type Alarm = Pick<TicketDoc, "dangers" | "toldDanger" | "isAlarmWithheld">;

/**
 * Returns the alarm for the findings that are new for this ticket, or undefined if none is new. Each kind of danger
 * causes only one alarm, so a priority that staff have lowered stays low until a different danger is reported.
 */
export function findNewDanger(
  ticket: TicketDoc,
  findings: readonly DetectedDanger[],
): Alarm | undefined {
  const { dangers = [] } = ticket;
  // If the active danger was only a guess (`other`), a certain finding of the same kind counts as new too. So far,
  // people have got only general safety advice.
  const isOnlyGuessed = findActiveDanger(ticket) === "other";
  const newFindings = findings.filter(
    (finding) =>
      !dangers.includes(finding.kind) ||
      (isOnlyGuessed && toReportedDanger(finding) !== "other"),
  );
  if (!newFindings[0]) return undefined;
  // An uncertain finding does not replace the active danger, so that the specific safety advice for that danger is
  // still shown.
  const activeDanger = newFindings[0].isSure ? undefined : findActiveDanger(ticket);
  return {
    ...buildDangerFields(newFindings, dangers),
    ...(activeDanger && { toldDanger: activeDanger }),
    isAlarmWithheld: false,
  };
}

/**
 * Returns the alarm for an emergency that a person has declared, which makes the ticket urgent every time. It adds
 * nothing to `dangers`, so each kind of danger can still cause its own alarm later.
 */
export const declareEmergency = (
  ticket: TicketDoc,
  [finding]: readonly DetectedDanger[],
  isAlarmWithheld: boolean,
): Alarm => ({
  toldDanger: finding?.isSure ? finding.kind : (findActiveDanger(ticket) ?? "other"),
  isAlarmWithheld,
});

export function applyAlarm(ticket: TicketDoc, alarm: Alarm, now: Date): TicketDoc {
  const { sla, priority, calendar, targets } = ticket;
  return revise(ticket, now, {
    ...alarm,
    // `dangerAt` is kept if the same danger is reported again, so that staff see how long it has been waiting.
    ...(alarm.toldDanger !== findActiveDanger(ticket) && { dangerAt: now }),
    isDangerInherited: false,
    isReopenedWithoutAlarm: false,
    priority: "urgent",
    sla:
      priority === "urgent"
        ? sla
        : reprioritise(sla, priority, "urgent", calendar, now, targets),
  });
}

/**
 * Returns true if a danger that the AI finds later, in a text from `writtenAt`, may still cause an alarm. It may not if
 * the ticket is done, if staff have set its priority since that time, or if it is already urgent because of an alarm.
 */
export function acceptsLateFinding(ticket: TicketDoc, writtenAt: Date): boolean {
  const { status, priority, prioritisedAt } = ticket;
  const isJudgedByStaff = prioritisedAt !== undefined && prioritisedAt >= writtenAt;
  const isAlarmed = priority === "urgent" && findAlarmDanger(ticket) !== undefined;
  return !DONE_STATUSES.includes(status) && !isJudgedByStaff && !isAlarmed;
}

/**
 * Returns the ticket's danger while it is active. A danger ends when the ticket is resolved, closed or cancelled, or
 * when staff lower its priority.
 */
export const findActiveDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.priority === "urgent" && !DONE_STATUSES.includes(ticket.status)
    ? getAnnouncedDanger(ticket)
    : undefined;

export const hasOwnDanger = (ticket: TicketDoc): boolean =>
  findActiveDanger(ticket) !== undefined && !ticket.isDangerInherited;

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
