/** The actions of a ticket's timers, which run on any node. */

import type { Db } from "mongodb";
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { fillReason, REASONS } from "#shared/reasons";
import { publishBreach } from "./events.ts";
import {
  ESCALATE,
  type EscalationTimer,
  escalate,
  escalationsOf,
} from "./hours/escalate.ts";
import { services, usualService } from "./hours/service.ts";
import { AUTO_CLOSE_DAYS, dueStep, type Step, type TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { isRunning } from "./sla.ts";
import { stepTaken } from "./steps.ts";
import type { SlaTimer, StepTimer } from "./timers.ts";

const SYSTEM = "system:tickets";

/** All changes happen in the transaction that ends the timer. */
function timer<D extends { ticketId: string }>(
  kind: string,
  settle: (tx: Tx<"tickets">, ticket: TicketDoc, data: D) => Promise<void>,
): JobKind<"tickets", D> {
  return {
    kind,
    // A contractor may have taken or finished the work.
    waitsFor: ({ data }) => ({
      eventType: "job.status_changed",
      where: ({ ticketId }) => ticketId === data.ticketId,
    }),
    run:
      async ({ data }): Promise<Settle<"tickets">> =>
      async (tx) => {
        const ticket = await tickets(tx).findOne({ _id: data.ticketId });
        if (ticket) await settle(tx, ticket, data);
      },
    ...untilDone,
  };
}

const step =
  (from: TicketDoc["status"], to: Step) =>
  async (tx: Tx<"tickets">, ticket: TicketDoc, data: StepTimer) => {
    if (ticket.status !== from || ticket.stepAt.getTime() !== data.stepAt.getTime())
      return;
    const after = dueStep(ticket, to, tx.now);
    await saveTicket(tx, ticket, after, { actorId: SYSTEM });
    await stepTaken(tx, ticket, after, SYSTEM);
  };

export const ticketTimers = [
  timer<StepTimer>(
    "reopen",
    step("deferred", {
      to: "open",
      reason: REASONS.deferralEnded,
    }),
  ),
  timer<StepTimer>(
    "auto-close",
    step("resolved", {
      to: "closed",
      reason: fillReason(REASONS.notReopened, AUTO_CLOSE_DAYS),
    }),
  ),
  timer<SlaTimer>("sla", async (tx, ticket, { clock, dueAt }) => {
    const state = ticket.sla[clock];
    if (!isRunning(state) || state.dueAt.getTime() !== dueAt.getTime()) return;
    const after = {
      ...ticket,
      sla: { ...ticket.sla, [clock]: { ...state, breachedAt: tx.now } },
    };
    await saveTicket(tx, ticket, after, { actorId: SYSTEM });
    const { escalation } =
      (await services(tx).findOne({ _id: ticket.buildingId })) ??
      usualService(ticket.buildingId);
    publishBreach(tx, after, clock, escalation.length > 0);
    await tx.schedule(...escalationsOf(after, clock, escalation));
  }),
  timer<EscalationTimer>(ESCALATE, escalate),
];

/** Adds clocks to older tickets, once. */
export async function upgradeTickets(db: Db): Promise<void> {
  const clock = { leftMs: null, metAt: null, breachedAt: null };
  await tickets(db).updateMany({ sla: { $exists: false } }, [
    {
      $set: {
        calendar: {
          $literal: {
            timeZone: "UTC",
            hours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "18:00" },
          },
        },
        sla: {
          first_response: { ...clock, dueAt: "$dueAt", metAt: "$createdAt" },
          solution: { ...clock, dueAt: "$dueAt" },
        },
        stepAt: "$updatedAt",
        rating: null,
      },
    },
    { $unset: "dueAt" },
  ]);
}
