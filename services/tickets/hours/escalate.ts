/**
 * Escalates overdue tickets. Each of a building's escalation levels notifies a group of people some service hours after
 * the deadline, if the ticket is still overdue then.
 */

import type { NewJob, Tx } from "#backbone";
import { HOUR_MS } from "#backbone/basics";
import { addBusinessTime } from "#shared/business-time";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { pickReporterAndTitle } from "../events.ts";
import type { TicketDoc } from "../model.ts";
import { CLOCKS, type ClockName } from "../sla.ts";
import { FINAL_STATUSES } from "../states.ts";
import type { ServiceSettings } from "./schemas.ts";
import { serviceSettings } from "./service.ts";

export type EscalationLevel = ServiceSettings["escalation"][number];
export const ESCALATE_JOB_KIND = "escalate";

export interface EscalationTimer {
  ticketId: string;
  clock: ClockName;
  /**
   * The deadline that was missed. If the ticket has a different deadline when the timer fires, the timer does nothing.
   */
  dueAt: Date;
  to: EscalationLevel["to"];
}

/**
 * Builds one timer job for each escalation level, due the level's number of service hours after the missed deadline.
 * One millisecond is added, so that a timer that would be due exactly at closing time fires at the next opening
 * instead.
 */
export const buildEscalationJobs = (
  { _id: ticketId, sla, calendar }: TicketDoc,
  clock: ClockName,
  levels: readonly EscalationLevel[],
): NewJob<EscalationTimer>[] => {
  const { dueAt } = sla[clock];
  return levels.map(({ afterHours, to }, level) => ({
    kind: ESCALATE_JOB_KIND,
    key: `${ticketId}/${clock}/${dueAt.getTime()}/${level}`,
    data: { ticketId, clock, dueAt, to },
    dueAt: addBusinessTime(dueAt, afterHours * HOUR_MS + 1, calendar),
  }));
};

export const loadEscalationLevels = async (
  tx: Tx<"tickets">,
  buildingId: string,
): Promise<EscalationLevel[]> =>
  (await serviceSettings(tx).findOne({ _id: buildingId }))?.escalation ?? [];

/** Schedules the levels that are still to come, for a main ticket that may have taken over a missed deadline. */
export async function continueEscalations(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
): Promise<void> {
  const missedClocks = CLOCKS.filter((clock) => ticket.sla[clock].breachedAt);
  if (missedClocks.length === 0) return;
  const levels = await loadEscalationLevels(tx, ticket.buildingId);
  const jobs = missedClocks.flatMap((clock) =>
    buildEscalationJobs(ticket, clock, levels),
  );
  await tx.schedule(...jobs.filter(({ dueAt }) => dueAt && dueAt > tx.now));
}

function isStillOverdue(
  ticket: TicketDoc,
  { clock, dueAt }: Pick<EscalationTimer, "clock" | "dueAt">,
): boolean {
  const { metAt, leftMs, dueAt: currentDueAt } = ticket.sla[clock];
  return (
    metAt === null &&
    leftMs === null &&
    currentDueAt.getTime() === dueAt.getTime() &&
    !FINAL_STATUSES.includes(ticket.status)
  );
}

export async function escalate(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  timer: EscalationTimer,
): Promise<void> {
  if (!isStillOverdue(ticket, timer)) return;
  const { _id: ticketId, number, buildingId, assigneeId, version } = ticket;
  if ((await loadRetiredIds(tx)).includes(buildingId)) return;
  const { clock, dueAt, to } = timer;
  const payload = {
    ticketId,
    number,
    buildingId,
    ...pickReporterAndTitle(ticket),
    assigneeId,
    clock,
    dueAt: dueAt.toISOString(),
    to,
  };
  tx.publish("ticket.escalated", payload, {
    aggregateId: ticketId,
    aggregateVersion: version,
  });
}
