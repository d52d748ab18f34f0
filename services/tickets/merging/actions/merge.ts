import { checkVersion, NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { TooManyFollowersError } from "../../errors.ts";
import { publishMerged, publishStep } from "../../facts.ts";
import type { TicketDoc } from "../../model.ts";
import { namesBefore } from "../../names.ts";
import { saveTicket, TICKETS } from "../../repository.ts";
import { FINAL } from "../../states.ts";
import { viewTicket } from "../../views.ts";
import { checkMain, follow, MOST_FOLLOWERS } from "../merge.ts";

/** Duplicates of a duplicate follow the main ticket too. */
export const merge = implement("tickets.merge", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, duplicateIds } = params;
  const names = await namesBefore(context, id);
  return store.inTransaction(async (tx) => {
    const tickets = tx.collection<TicketDoc>(TICKETS);
    const named = await tickets.find({ _id: { $in: [id, ...duplicateIds] } }).toArray();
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
    const theirs = await tickets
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
    for (const before of all.values()) {
      if (before.mergedInto?.id === id) continue;
      const after = follow(before, main, tx.now);
      await saveTicket(tx, before, after, { actorId: actor.userId });
      publishMerged(tx, after, main, actor.userId);
      if (after.status !== before.status) publishStep(tx, before, after, actor.userId);
    }
    const next = { ...main, version: main.version + 1, updatedAt: tx.now };
    const numbers = duplicateIds.flatMap((one) => seen.get(one)?.number ?? []).join(", ");
    await saveTicket(tx, main, next, {
      actorId: actor.userId,
      reason: `Merged duplicates: ${numbers}.`,
    });
    return viewTicket(next, names);
  });
});
