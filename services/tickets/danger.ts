/** A report of danger makes its ticket urgent, without waiting for a person or an AI provider. */
import { adviceOn } from "#shared/danger/advice";
import type { Danger } from "#shared/danger/kinds";
import { dangersIn } from "#shared/danger/recognise";
import type { TicketDoc } from "./model.ts";
import { reprioritise } from "./sla.ts";
import { FINAL } from "./states.ts";

export const dangersOf = ({
  title,
  description,
}: Pick<TicketDoc, "title" | "description">): Danger[] =>
  dangersIn(`${title}\n${description}`).map(({ kind }) => kind);

/**
 * Each danger raises a ticket once, so what staff have lowered stays low until something else is reported.
 * @returns undefined: no danger is new
 */
export function raise(
  ticket: TicketDoc,
  reported: readonly Danger[],
  now: Date,
): TicketDoc | undefined {
  const { dangers = [], sla, priority, calendar, targets } = ticket;
  const fresh = reported.filter((danger) => !dangers.includes(danger));
  if (fresh.length === 0) return undefined;
  return {
    ...ticket,
    dangers: [...fresh, ...dangers],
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

export function viewDanger({ dangers, priority, status }: TicketDoc, locale?: string) {
  const kind = dangers?.[0];
  if (kind === undefined || priority !== "urgent" || isOver(status)) return null;
  const { name, now } = adviceOn(kind, locale);
  return { kind, name, advice: now };
}
