/**
 * Changes many tickets in one transaction. If one ticket can't be changed, its error is reported, and the others are
 * still changed.
 */

import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import type { TicketDoc } from "../model.ts";
import { saveTicket, tickets } from "../repository.ts";

export interface BulkOutcome {
  changed: string[];
  refused: Refusal[];
}

interface BulkChange {
  ids: readonly string[];
  actor: Actor;
  reason?: string | undefined;
  /**
   * Returns the changed ticket. If the change is not allowed, it throws the same error as a request for this ticket
   * alone.
   */
  decide: (ticket: TicketDoc) => TicketDoc;
  afterSave: (before: TicketDoc, after: TicketDoc) => Promise<void> | void;
}

export async function changeMany(
  tx: Tx<"tickets">,
  { ids, actor, reason, decide, afterSave }: BulkChange,
): Promise<BulkOutcome> {
  const outcome: BulkOutcome = { changed: [], refused: [] };
  for (const id of ids) {
    // Each ticket is read just before its change, because changing an earlier ticket may have changed it too, for
    // example as a duplicate.
    const before = await tickets(tx).findOne({ _id: id });
    const after = tryDecide(id, before, actor, decide);
    if (before && "_id" in after) {
      await saveTicket(tx, before, after, { actorId: actor.userId, reason });
      await afterSave(before, after);
      outcome.changed.push(id);
    } else if ("code" in after) outcome.refused.push(after);
  }
  return outcome;
}

function tryDecide(
  id: string,
  before: TicketDoc | null,
  actor: Actor,
  decide: BulkChange["decide"],
): TicketDoc | Refusal {
  try {
    if (!before || !isStaffOf(actor, before.buildingId))
      throw new NotFoundError("The ticket");
    return decide(before);
  } catch (error) {
    return toRefusal(id, error);
  }
}
