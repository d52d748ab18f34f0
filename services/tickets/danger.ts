/** A report of danger makes its ticket urgent, without waiting for a person or an AI provider. */
import { getDangerAdvice } from "#shared/danger/advice";
import { type Danger, type DetectedDanger, toReportedDanger } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { revise } from "#shared/revise";
import type { TicketDoc } from "./model.ts";
import type { DangerAdvice } from "./schemas.ts";
import { reprioritise } from "./sla.ts";
import { OVER } from "./states.ts";

export const dangersOf = ({
  title,
  description,
}: Pick<TicketDoc, "title" | "description">): DetectedDanger[] =>
  recogniseDangers(`${title}\n${description}`);

/** The danger that alerts and advice name. */
export const toldDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.toldDanger ?? ticket.dangers?.[0];

/** The danger for which staff are woken. */
export const findAlarm = (ticket: TicketDoc): Danger | undefined =>
  ticket.isAlarmWithheld ? undefined : toldDanger(ticket);

/** What a ticket keeps of these findings. @param found the gravest first */
export const noteDangers = (
  found: readonly DetectedDanger[],
  earlier: readonly Danger[] = [],
): Pick<TicketDoc, "dangers" | "toldDanger"> =>
  found[0]
    ? {
        dangers: [...new Set([...found.map(({ kind }) => kind), ...earlier])],
        toldDanger: toReportedDanger(found[0]),
      }
    : {};

export type Alarm = Pick<TicketDoc, "dangers" | "toldDanger" | "isAlarmWithheld">;

/**
 * Each danger raises a ticket once, so what staff have lowered stays low until something else is reported.
 * @returns undefined: no danger is new
 */
export function findNewDanger(
  ticket: TicketDoc,
  reported: readonly DetectedDanger[],
): Alarm | undefined {
  const { dangers = [] } = ticket;
  // A text that confirms a guess is news too, because everybody has had only the general advice.
  const isGuessed = findStandingDanger(ticket) === "other";
  const fresh = reported.filter(
    (one) =>
      !dangers.includes(one.kind) || (isGuessed && toReportedDanger(one) !== "other"),
  );
  if (!fresh[0]) return undefined;
  // A guess does not replace the advice on a danger that is known and not over.
  const standing = fresh[0].isSure ? undefined : findStandingDanger(ticket);
  return {
    ...noteDangers(fresh, dangers),
    ...(standing && { toldDanger: standing }),
    isAlarmWithheld: false,
  };
}

/** A person's word raises a ticket every time. It adds nothing to `dangers`, so each kind can still raise it later. */
export const declareEmergency = (
  ticket: TicketDoc,
  [found]: readonly DetectedDanger[],
  isAlarmWithheld: boolean,
): Alarm => ({
  toldDanger: found?.isSure ? found.kind : (findStandingDanger(ticket) ?? "other"),
  isAlarmWithheld,
});

export function raise(ticket: TicketDoc, alarm: Alarm, now: Date): TicketDoc {
  const { sla, priority, calendar, targets } = ticket;
  return revise(ticket, now, {
    ...alarm,
    // Another alarm for the same danger must not hide how long it has waited.
    ...(alarm.toldDanger !== findStandingDanger(ticket) && { dangerAt: now }),
    isDangerInherited: false,
    isReopenedWithoutAlarm: false,
    priority: "urgent",
    sla:
      priority === "urgent"
        ? sla
        : reprioritise(sla, priority, "urgent", calendar, now, targets),
  });
}

/** A finding that arrives later overrules no staff who have read the text since, and sounds no second alarm. */
export function mayRaiseLater(ticket: TicketDoc, writtenAt: Date): boolean {
  const { status, priority, prioritisedAt } = ticket;
  const isDecided = prioritisedAt !== undefined && prioritisedAt >= writtenAt;
  const isRaised = priority === "urgent" && findAlarm(ticket) !== undefined;
  return !OVER.includes(status) && !isDecided && !isRaised;
}

/** A danger stands until the ticket is resolved, or staff lower its priority. */
export const findStandingDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.priority === "urgent" && !OVER.includes(ticket.status)
    ? toldDanger(ticket)
    : undefined;

export const hasOwnDanger = (ticket: TicketDoc): boolean =>
  findStandingDanger(ticket) !== undefined && !ticket.isDangerInherited;

export const dangerReportedAt = (ticket: TicketDoc): Date =>
  ticket.dangerAt ?? ticket.createdAt;

export function viewAdvice(kind: Danger, locale?: string): DangerAdvice {
  const { name, now } = getDangerAdvice(kind, locale);
  return { kind, name, advice: now };
}

export function viewDanger(ticket: TicketDoc, locale?: string) {
  const kind = findStandingDanger(ticket);
  if (kind === undefined) return null;
  const { isAlarmWithheld, isReopenedWithoutAlarm } = ticket;
  return {
    ...viewAdvice(kind, locale),
    reportedAt: dangerReportedAt(ticket).toISOString(),
    ...(isAlarmWithheld && { isAlarmWithheld }),
    ...(isReopenedWithoutAlarm && { isReopenedWithoutAlarm }),
  };
}

export const viewDenial = (
  { deniedDangers }: Pick<TicketDoc, "deniedDangers">,
  locale?: string,
): { deniedDanger?: DangerAdvice } =>
  deniedDangers?.[0] ? { deniedDanger: viewAdvice(deniedDangers[0], locale) } : {};
