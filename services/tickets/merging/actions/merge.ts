import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { fillReason, REASONS } from "#shared/reasons";
import { TooManyFollowersError } from "../../errors.ts";
import {
  publishAssigned,
  publishMerged,
  publishStep,
  publishUpdated,
} from "../../events.ts";
import type { By } from "../../history.ts";
import { hasOtherVisit, type TicketDoc } from "../../model.ts";
import { namesOfTickets } from "../../names.ts";
import { saveTicket, tickets, tickets as ticketsIn } from "../../repository.ts";
import { FINAL } from "../../states.ts";
import { stepTaken } from "../../steps.ts";
import { findStandIns } from "../../teams/team.ts";
import { setTimers } from "../../timers.ts";
import { viewTicket } from "../../views.ts";
import { shareVisit } from "../../visit.ts";
import { absorb, checkMain, follow, MOST_FOLLOWERS } from "../merge.ts";

/** Duplicates of a duplicate follow the main ticket too. */
export const merge = implement("tickets.merge", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, duplicateIds } = params;
  const asked = { _id: { $in: [id, ...duplicateIds] } };
  // The main ticket may take over the assignee and the team of any duplicate.
  const known = await ticketsIn(store.db).find(asked).toArray();
  const names = await namesOfTickets(
    context,
    known.filter(({ buildingId }) => isStaffOf(actor, buildingId)),
  );
  return store.inTransaction(async (tx) => {
    const named = await tickets(tx).find(asked).toArray();
    const seen = new Map(
      named
        .filter((one) => isStaffOf(actor, one.buildingId))
        .map((one) => [one._id, one]),
    );
    const main = seen.get(id);
    if (!main || duplicateIds.some((one) => !seen.has(one)))
      throw new NotFoundError("The ticket");
    checkVersion(main, ifMatch);
    checkMain(main);
    const theirs = await tickets(tx)
      .find({
        "mergedInto.id": { $in: [id, ...duplicateIds] },
        status: { $nin: [...FINAL] },
      })
      .toArray();
    const all = new Map(
      [...theirs, ...duplicateIds.flatMap((one) => seen.get(one) ?? [])].map((one) => [
        one._id,
        one,
      ]),
    );
    if (all.size > MOST_FOLLOWERS) throw new TooManyFollowersError(MOST_FOLLOWERS);
    const joining = [...all.values()].filter(({ mergedInto }) => mergedInto?.id !== id);
    const next = absorb(main, joining, tx.now);
    const numbers = duplicateIds.flatMap((one) => seen.get(one)?.number ?? []).join(", ");
    await saveMain(tx, main, next, {
      actorId: actor.userId,
      reason: fillReason(REASONS.mergedDuplicates, numbers),
    });
    const watcherIds = await findStandIns(tx, next);
    for (const before of joining) {
      const after = follow(before, next, tx.now);
      await saveTicket(tx, before, after, { actorId: actor.userId });
      publishMerged(tx, after, next, {
        actorId: actor.userId,
        formerAssigneeId: before.assigneeId,
        ...(watcherIds && { watcherIds }),
        ...(joining.length > 1 && { isBulk: true }),
      });
      if (hasOtherVisit(before, after)) publishUpdated(tx, after, actor.userId, before);
      if (after.status !== before.status) publishStep(tx, before, after, actor.userId);
    }
    return viewTicket(next, names);
  });
});

async function saveMain(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  by: By,
): Promise<void> {
  await saveTicket(tx, before, after, by);
  if (after.status === before.status) await setTimers(tx, after);
  else await stepTaken(tx, before, after, by.actorId);
  await shareVisit(tx, before, after, by.actorId);
  if (after.priority !== before.priority || hasOtherVisit(before, after))
    publishUpdated(tx, after, by.actorId, before);
  if (after.assigneeId !== null && before.assigneeId === null)
    publishAssigned(tx, after, after.assigneeId, by.actorId);
}
