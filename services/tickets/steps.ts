/** The effects of a change of status in the same transaction: events, timers, and the same change for all duplicates. */
import type { Tx } from "#backbone";
import { publishStep } from "./events.ts";
import { dueStep, type TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { FINAL } from "./states.ts";
import { findStandIns } from "./teams/team.ts";
import { setTimers } from "./timers.ts";

interface Options {
  isBulk?: boolean;
  /** A reporter has written it, so the reporters of the duplicates may not read it. */
  isReasonPrivate?: boolean;
}

/** @param after the ticket as saved */
export async function stepTaken(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  actorId: string,
  { isBulk = false, isReasonPrivate = false }: Options = {},
): Promise<void> {
  // A reopened ticket needs somebody's attention.
  const watcherIds = after.status === "open" ? await findStandIns(tx, after) : undefined;
  publishStep(tx, before, after, actorId, watcherIds, isBulk);
  await setTimers(tx, after);
  const followers = { "mergedInto.id": after._id, status: { $nin: [...FINAL] } };
  for (const follower of await tickets(tx).find(followers).toArray()) {
    const { status: to, reason, resolution, deferUntil } = after;
    const step = {
      to,
      ...(reason && !isReasonPrivate && { reason }),
      ...(resolution && { resolution }),
      ...(deferUntil && { deferUntil }),
    };
    const moved = dueStep(follower, step, tx.now);
    await saveTicket(tx, follower, moved, { actorId });
    publishStep(tx, follower, moved, actorId, undefined, isBulk);
  }
}
