import type { HandlersOf } from "#backbone";
import { followJob } from "../contractor.ts";
import { saveTicket, tickets } from "../repository.ts";
import { stepTaken } from "../steps.ts";

export const onJob = {
  /** The status of a booked job determines that of its ticket. */
  "job.status_changed": async ({ payload }, tx) => {
    const { ticketId, from, actorId } = payload;
    if (ticketId === null || (from === "payment_pending" && payload.to === "cancelled"))
      return;
    const before = await tickets(tx).findOne({ _id: ticketId });
    const after = before && followJob(before, payload, tx.now);
    if (!after) return;
    await saveTicket(tx, before, after, { actorId });
    if (after.status !== before.status) await stepTaken(tx, before, after, actorId);
  },
} satisfies HandlersOf<"tickets">;
