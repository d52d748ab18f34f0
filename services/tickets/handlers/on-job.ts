import type { HandlersOf } from "#backbone";
import { applyJobStatus } from "../contractor.ts";
import { saveTicket, tickets } from "../repository.ts";
import { handleStatusChange } from "../status-effects.ts";

export const onJob = {
  /** Updates a ticket when its marketplace job changes status. A job that is cancelled before it was paid is ignored. */
  "job.status_changed": async ({ payload }, tx) => {
    const { ticketId, from, actorId } = payload;
    if (ticketId === null || (from === "payment_pending" && payload.to === "cancelled"))
      return;
    const before = await tickets(tx).findOne({ _id: ticketId });
    const after = before && applyJobStatus(before, payload, tx.now);
    if (!after) return;
    await saveTicket(tx, before, after, { actorId });
    if (after.status !== before.status)
      await handleStatusChange(tx, before, after, actorId);
  },
} satisfies HandlersOf<"tickets">;
