/** Timers of a ticket, stored as jobs. `due.ts` contains their actions. */

import type { NewJob, Tx } from "#backbone";
import { DAY_MS, later } from "#backbone/basics";
import { AUTO_CLOSE_DAYS, type TicketDoc } from "./model.ts";
import { CLOCKS, type ClockName, isRunning } from "./sla.ts";

export interface StepTimer {
  ticketId: string;
  /** Time of the status change that set the timer. After another change it has no effect. */
  stepAt: Date;
}
export interface SlaTimer {
  ticketId: string;
  clock: ClockName;
  dueAt: Date;
}

/** All timers of a ticket in its current state. Duplicates have none. Setting the same timer again has no effect. */
function timersOf(ticket: TicketDoc): NewJob<StepTimer | SlaTimer>[] {
  if (ticket.mergedInto) return [];
  const { _id: ticketId, status, stepAt, deferUntil, sla } = ticket;
  const step = { key: `${ticketId}/${stepAt.getTime()}`, data: { ticketId, stepAt } };
  const timers: NewJob<StepTimer | SlaTimer>[] = [];
  if (status === "deferred" && deferUntil)
    timers.push({ kind: "reopen", ...step, dueAt: deferUntil });
  if (status === "resolved")
    timers.push({
      kind: "auto-close",
      ...step,
      dueAt: later(stepAt, AUTO_CLOSE_DAYS * DAY_MS),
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
  tx.schedule(...timersOf(ticket));

/** For a ticket that this transaction has created. */
export const setFirstTimers = (tx: Tx<"tickets">, ticket: TicketDoc): Promise<void> =>
  tx.schedule(...timersOf(ticket).map((job): NewJob => ({ ...job, hasNewKey: true })));
