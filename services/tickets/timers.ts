/**
 * Schedules a ticket's timers as background jobs: the end of a deferral, the automatic closing, and the two deadlines.
 */

import type { NewJob, Tx } from "#backbone";
import { DAY_MS, later } from "#backbone/basics";
import type { TicketDoc } from "./model.ts";
import { CLOCKS, type ClockName, isRunning } from "./sla.ts";
import { AUTO_CLOSE_DAYS } from "./transitions.ts";

export interface StatusTimer {
  ticketId: string;
  /** The time of the status change that set the timer. If the status has changed again since, the timer does nothing. */
  stepAt: Date;
}
export interface SlaTimer {
  ticketId: string;
  clock: ClockName;
  dueAt: Date;
}

/**
 * Returns the timers that the ticket needs in its current state. A duplicate needs none. Each timer has a unique key,
 * so scheduling it again has no effect.
 */
function buildTimers(ticket: TicketDoc): NewJob<StatusTimer | SlaTimer>[] {
  if (ticket.mergedInto) return [];
  const { _id: ticketId, status, stepAt: statusChangedAt, deferUntil, sla } = ticket;
  const statusTimerFields = {
    key: `${ticketId}/${statusChangedAt.getTime()}`,
    data: { ticketId, stepAt: statusChangedAt },
  };
  const timers: NewJob<StatusTimer | SlaTimer>[] = [];
  if (status === "deferred" && deferUntil)
    timers.push({ kind: "reopen", ...statusTimerFields, dueAt: deferUntil });
  if (status === "resolved")
    timers.push({
      kind: "auto-close",
      ...statusTimerFields,
      dueAt: later(statusChangedAt, AUTO_CLOSE_DAYS * DAY_MS),
    });
  for (const clock of CLOCKS) {
    const { dueAt } = sla[clock];
    const key = `${ticketId}/${clock}/${dueAt.getTime()}`;
    if (isRunning(sla[clock]))
      timers.push({ kind: "sla", key, data: { ticketId, clock, dueAt }, dueAt });
  }
  return timers;
}

export const setTimers = (tx: Tx<"tickets">, ticket: TicketDoc): Promise<void> =>
  tx.schedule(...buildTimers(ticket));

/**
 * Schedules the timers of a ticket that this transaction has created. `hasNewKey` tells the scheduler that no job with
 * the same key can exist yet.
 */
export const setFirstTimers = (tx: Tx<"tickets">, ticket: TicketDoc): Promise<void> =>
  tx.schedule(...buildTimers(ticket).map((job): NewJob => ({ ...job, hasNewKey: true })));
