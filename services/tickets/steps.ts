/** The effects of a change of status in the same transaction: events, timers, and the same change for all duplicates. */
import type { Tx } from "#backbone";
import { publishStep, publishUpdated } from "./events.ts";
import { detach, dueStep, type TicketDoc } from "./model.ts";
import { loadFollowers, saveTicket } from "./repository.ts";
import { FINAL } from "./states.ts";
import { findStandIns } from "./teams/team.ts";
import { setTimers } from "./timers.ts";

const SYSTEM = "system:tickets";

interface Options {
  isBulk?: boolean;
  /** The reporters of the duplicates may not read the reason, and a withdrawal does not end their reports. */
  isByReporter?: boolean;
}

/** @param after the ticket as saved */
export async function stepTaken(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  { isBulk = false, isByReporter = false }: Options = {},
): Promise<void> {
  // Somebody reopens a ticket that the rules have just reopened.
  if (after.status === before.status) return publishUpdated(tx, after, actorId);
  // A reopened ticket needs somebody's attention.
  const watcherIds = after.status === "open" ? await findStandIns(tx, after) : undefined;
  publishStep(tx, before, after, actorId, watcherIds, isBulk);
  await setTimers(tx, after);
  const isWithdrawal =
    isByReporter && before.status !== "resolved" && FINAL.includes(after.status);
  for (const follower of await loadFollowers(tx, after._id)) {
    if (isWithdrawal) {
      const detached = await returnToDesk(tx, follower, SYSTEM);
      await setTimers(tx, detached);
      publishUpdated(tx, detached, SYSTEM);
      continue;
    }
    const { status: to, reason, resolution, deferUntil } = after;
    const step = {
      to,
      ...(reason && !isByReporter && { reason }),
      ...(resolution && { resolution }),
      ...(deferUntil && { deferUntil }),
    };
    const moved = dueStep(follower, step, tx.now);
    await saveTicket(tx, follower, moved, { actorId });
    publishStep(tx, follower, moved, actorId, undefined, isBulk);
  }
}

/** Detaches a duplicate, and reopens a deferred or resolved ticket. */
export async function returnToDesk(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  actorId: string,
): Promise<TicketDoc> {
  const to = ticket.status === "in_progress" ? ticket.status : "open";
  if (to === ticket.status && !ticket.mergedInto) return ticket;
  const returned = dueStep(detach(ticket), { to }, tx.now);
  await saveTicket(tx, ticket, returned, { actorId });
  if (to !== ticket.status) await stepTaken(tx, ticket, returned, actorId);
  return returned;
}
