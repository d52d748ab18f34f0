/** A report of danger makes its ticket urgent, without waiting for a person or an AI provider. */
import { adviceOn } from "#shared/danger/advice";
import { type Danger, type Finding, nameDanger } from "#shared/danger/kinds";
import { dangersIn } from "#shared/danger/recognise";
import type { TicketDoc } from "./model.ts";
import { reprioritise } from "./sla.ts";
import { FINAL } from "./states.ts";

export const dangersOf = ({
  title,
  description,
}: Pick<TicketDoc, "title" | "description">): Finding[] =>
  dangersIn(`${title}\n${description}`);

/** The danger that alerts and advice name. */
export const toldDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.toldDanger ?? ticket.dangers?.[0];

/** What a ticket keeps of these findings. @param found the gravest first */
export const noteDangers = (
  found: readonly Finding[],
  earlier: readonly Danger[] = [],
): Pick<TicketDoc, "dangers" | "toldDanger"> =>
  found[0]
    ? {
        dangers: [...found.map(({ kind }) => kind), ...earlier],
        toldDanger: nameDanger(found[0]),
      }
    : {};

/**
 * Each danger raises a ticket once, so what staff have lowered stays low until something else is reported.
 * @returns undefined: no danger is new
 */
export function raise(
  ticket: TicketDoc,
  reported: readonly Finding[],
  now: Date,
): TicketDoc | undefined {
  const { dangers = [], sla, priority, calendar, targets } = ticket;
  const fresh = reported.filter(({ kind }) => !dangers.includes(kind));
  if (!fresh[0]) return undefined;
  // A guess does not replace the advice on a danger that is known and not over.
  const standing = fresh[0].isSure ? undefined : findStandingDanger(ticket);
  return {
    ...ticket,
    ...noteDangers(fresh, dangers),
    ...(standing && { toldDanger: standing }),
    priority: "urgent",
    sla:
      priority === "urgent"
        ? sla
        : reprioritise(sla, priority, "urgent", calendar, now, targets),
    version: ticket.version + 1,
    updatedAt: now,
  };
}

const isOver = (status: TicketDoc["status"]): boolean =>
  status === "resolved" || FINAL.includes(status);

/** A finding that arrives later overrules no staff who have read the text since, and sounds no second alarm. */
export function mayRaiseLater(
  { status, priority, dangers, prioritisedAt }: TicketDoc,
  writtenAt: Date,
): boolean {
  const isDecided = prioritisedAt !== undefined && prioritisedAt >= writtenAt;
  const isRaised = priority === "urgent" && dangers !== undefined;
  return !isOver(status) && !isDecided && !isRaised;
}

/** A danger stands until the ticket is resolved, or staff lower its priority. */
export const findStandingDanger = (ticket: TicketDoc): Danger | undefined =>
  ticket.priority === "urgent" && !isOver(ticket.status) ? toldDanger(ticket) : undefined;

export function viewDanger(ticket: TicketDoc, locale?: string) {
  const kind = findStandingDanger(ticket);
  if (kind === undefined) return null;
  const { name, now } = adviceOn(kind, locale);
  return { kind, name, advice: now };
}
