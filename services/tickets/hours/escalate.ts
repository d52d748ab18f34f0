/** Notifies people about overdue tickets in several levels, during service hours, until the ticket is done. */

import type { NewJob, Tx } from "#backbone";
import { HOUR_MS } from "#backbone/basics";
import { addOpenTime } from "#shared/business-time";
import { nameProblem } from "../events.ts";
import type { TicketDoc } from "../model.ts";
import type { ClockName } from "../sla.ts";
import { FINAL } from "../states.ts";
import type { ServiceSettings } from "./schemas.ts";

export type Level = ServiceSettings["escalation"][number];
export const ESCALATE = "escalate";

export interface EscalationTimer {
  ticketId: string;
  clock: ClockName;
  /** The clock's due time when it expired, because the clock may restart. */
  dueAt: Date;
  to: Level["to"];
}

/** Adds a millisecond, so that a level that is reached at closing time is announced at the next opening. */
export const escalationsOf = (
  { _id: ticketId, sla, calendar }: TicketDoc,
  clock: ClockName,
  levels: readonly Level[],
): NewJob<EscalationTimer>[] => {
  const { dueAt } = sla[clock];
  return levels.map(({ afterHours, to }, level) => ({
    kind: ESCALATE,
    key: `${ticketId}/${clock}/${dueAt.getTime()}/${level}`,
    data: { ticketId, clock, dueAt, to },
    dueAt: addOpenTime(dueAt, afterHours * HOUR_MS + 1, calendar),
  }));
};

function isStillLate(
  ticket: TicketDoc,
  { clock, dueAt }: Pick<EscalationTimer, "clock" | "dueAt">,
): boolean {
  const { metAt, leftMs, dueAt: now } = ticket.sla[clock];
  return (
    metAt === null &&
    leftMs === null &&
    now.getTime() === dueAt.getTime() &&
    !FINAL.includes(ticket.status)
  );
}

export async function escalate(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  timer: EscalationTimer,
): Promise<void> {
  if (!isStillLate(ticket, timer)) return;
  const { _id: ticketId, number, buildingId, assigneeId, version } = ticket;
  const { clock, dueAt, to } = timer;
  const about = {
    ticketId,
    number,
    buildingId,
    ...nameProblem(ticket),
    assigneeId,
    clock,
    dueAt: dueAt.toISOString(),
    to,
  };
  tx.publish("ticket.escalated", about, {
    aggregateId: ticketId,
    aggregateVersion: version,
  });
}
