/** Changes many tickets. If one can't be changed, the error is reported, and the others are still changed. */

import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import type { TicketDoc } from "../model.ts";
import { saveTicket, tickets } from "../repository.ts";

export interface Outcome {
  changed: string[];
  refused: Refusal[];
}

interface Work {
  ids: readonly string[];
  actor: Actor;
  reason?: string | undefined;
  /** Throws the same error as a request for this ticket alone. */
  decide: (ticket: TicketDoc) => TicketDoc;
  done: (before: TicketDoc, after: TicketDoc) => Promise<void> | void;
}

export async function changeMany(
  tx: Tx<"tickets">,
  { ids, actor, reason, decide, done }: Work,
): Promise<Outcome> {
  const outcome: Outcome = { changed: [], refused: [] };
  for (const id of ids) {
    // Read immediately before the change, because a previous ticket may have changed this one.
    const before = await tickets(tx).findOne({ _id: id });
    const after = decided(id, before, actor, decide);
    if (before && "_id" in after) {
      await saveTicket(tx, before, after, { actorId: actor.userId, reason });
      await done(before, after);
      outcome.changed.push(id);
    } else if ("code" in after) outcome.refused.push(after);
  }
  return outcome;
}

function decided(
  id: string,
  before: TicketDoc | null,
  actor: Actor,
  decide: Work["decide"],
): TicketDoc | Refusal {
  try {
    if (!before || !isStaffOf(actor, before.buildingId))
      throw new NotFoundError("The ticket");
    return decide(before);
  } catch (error) {
    return toRefusal(id, error);
  }
}
