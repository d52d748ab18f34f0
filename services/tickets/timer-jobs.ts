/**
 * The background jobs that run when a ticket's timer is due: reopening, closing, a missed deadline, and escalation.
 * They can run on any node.
 */

import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { fillReason, REASONS } from "#shared/reasons";
import { publishBreach } from "./events.ts";
import {
  buildEscalationJobs,
  ESCALATE_JOB_KIND,
  type EscalationTimer,
  escalate,
  loadEscalationLevels,
} from "./hours/escalate.ts";
import type { TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { isRunning } from "./sla.ts";
import { handleStatusChange } from "./status-effects.ts";
import type { SlaTimer, StatusTimer } from "./timers.ts";
import {
  AUTO_CLOSE_DAYS,
  applyAutomaticChange,
  type StatusChange,
} from "./transitions.ts";

const SYSTEM_ACTOR_ID = "system:tickets";

/**
 * Defines the job type for a timer. `onDue` runs in the transaction that completes the job, so its changes happen
 * exactly once.
 */
function defineTimer<D extends { ticketId: string }>(
  kind: string,
  onDue: (tx: Tx<"tickets">, ticket: TicketDoc, data: D) => Promise<void>,
): JobKind<"tickets", D> {
  return {
    kind,
    // The timer waits until pending events about the ticket's marketplace job are handled, because a contractor may
    // already have started or finished the work.
    waitsFor: ({ data }) => ({
      eventType: "job.status_changed",
      where: ({ ticketId }) => ticketId === data.ticketId,
    }),
    run:
      async ({ data }): Promise<Settle<"tickets">> =>
      async (tx) => {
        const ticket = await tickets(tx).findOne({ _id: data.ticketId });
        if (ticket) await onDue(tx, ticket, data);
      },
    ...untilDone,
  };
}

const createStatusTimerHandler =
  (expectedStatus: TicketDoc["status"], statusChange: StatusChange) =>
  async (tx: Tx<"tickets">, ticket: TicketDoc, data: StatusTimer) => {
    if (
      ticket.status !== expectedStatus ||
      ticket.stepAt.getTime() !== data.stepAt.getTime()
    )
      return;
    const after = applyAutomaticChange(ticket, statusChange, tx.now);
    await saveTicket(tx, ticket, after, { actorId: SYSTEM_ACTOR_ID });
    await handleStatusChange(tx, ticket, after, SYSTEM_ACTOR_ID);
  };

export const ticketTimers = [
  defineTimer<StatusTimer>(
    "reopen",
    createStatusTimerHandler("deferred", {
      to: "open",
      reason: REASONS.deferralEnded,
    }),
  ),
  defineTimer<StatusTimer>(
    "auto-close",
    createStatusTimerHandler("resolved", {
      to: "closed",
      reason: fillReason(REASONS.notReopened, AUTO_CLOSE_DAYS),
    }),
  ),
  defineTimer<SlaTimer>("sla", async (tx, ticket, { clock, dueAt }) => {
    const clockState = ticket.sla[clock];
    if (!isRunning(clockState) || clockState.dueAt.getTime() !== dueAt.getTime()) return;
    const after = {
      ...ticket,
      sla: { ...ticket.sla, [clock]: { ...clockState, breachedAt: tx.now } },
    };
    await saveTicket(tx, ticket, after, { actorId: SYSTEM_ACTOR_ID });
    const escalation = await loadEscalationLevels(tx, ticket.buildingId);
    if ((await loadRetiredIds(tx)).includes(ticket.buildingId)) return;
    publishBreach(tx, after, clock, escalation.length > 0);
    await tx.schedule(...buildEscalationJobs(after, clock, escalation));
  }),
  defineTimer<EscalationTimer>(ESCALATE_JOB_KIND, escalate),
];
