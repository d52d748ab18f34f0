/** Unassigns open tickets of people who no longer work in the building, because nobody else would notice. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { REASONS as SYSTEM_REASONS } from "#shared/reasons";
import { publishUnassigned, type UnassignedBecause } from "./events.ts";
import { assign, type TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { FINAL } from "./states.ts";

const REASONS: Readonly<Record<UnassignedBecause, string | undefined>> = {
  by_staff: undefined,
  role_ended: SYSTEM_REASONS.assigneeLeft,
  account_deleted: SYSTEM_REASONS.assigneeDeleted,
};

export async function releaseTickets(
  tx: Tx<"tickets">,
  userId: string,
  where: Filter<TicketDoc>,
  because: { actorId: string; reason: UnassignedBecause },
): Promise<void> {
  const open = { ...where, assigneeId: userId, status: { $nin: [...FINAL] } };
  for (const ticket of await tickets(tx).find(open).toArray()) {
    const after = assign(ticket, null, tx.now);
    await saveTicket(tx, ticket, after, {
      actorId: because.actorId,
      reason: REASONS[because.reason],
    });
    publishUnassigned(tx, after, userId, because.actorId, because.reason, true);
  }
}
