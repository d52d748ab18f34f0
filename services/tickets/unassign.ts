/**
 * Unassigns the unfinished tickets of a person who has stopped working in the building. Otherwise those tickets would
 * look as if somebody were handling them.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { REASONS as SYSTEM_REASONS } from "#shared/reasons";
import { publishUnassigned, type UnassignReason } from "./events.ts";
import { assign, type TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { FINAL_STATUSES } from "./states.ts";

const HISTORY_REASONS: Readonly<Record<UnassignReason, string | undefined>> = {
  by_staff: undefined,
  role_ended: SYSTEM_REASONS.assigneeLeft,
  account_deleted: SYSTEM_REASONS.assigneeDeleted,
};

export async function unassignTickets(
  tx: Tx<"tickets">,
  userId: string,
  where: Filter<TicketDoc>,
  cause: { actorId: string; reason: UnassignReason },
): Promise<void> {
  const filter = { ...where, assigneeId: userId, status: { $nin: [...FINAL_STATUSES] } };
  for (const ticket of await tickets(tx).find(filter).toArray()) {
    const after = assign(ticket, null, tx.now);
    await saveTicket(tx, ticket, after, {
      actorId: cause.actorId,
      reason: HISTORY_REASONS[cause.reason],
    });
    publishUnassigned(tx, after, userId, cause.actorId, cause.reason, true);
  }
}
