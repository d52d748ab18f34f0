import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { fillReason, REASONS } from "#shared/reasons";
import { copyAssigneeToDuplicates } from "../../assignment.ts";
import { hasDifferentVisit } from "../../edits.ts";
import { TooManyFollowersError } from "../../errors.ts";
import {
  publishAssigned,
  publishMerged,
  publishStatusChange,
  publishUpdated,
} from "../../events.ts";
import type { ChangeCause } from "../../history.ts";
import { continueEscalations } from "../../hours/escalate.ts";
import type { TicketDoc } from "../../model.ts";
import { loadTicketNames } from "../../names.ts";
import { saveTicket, tickets, tickets as ticketsIn } from "../../repository.ts";
import { FINAL_STATUSES } from "../../states.ts";
import { handleStatusChange } from "../../status-effects.ts";
import { findStandIns } from "../../teams/team.ts";
import { setTimers } from "../../timers.ts";
import { loadTicketView } from "../../views.ts";
import { copyVisitToDuplicates } from "../../visit.ts";
import {
  absorbDuplicates,
  checkMainTicket,
  MAX_DUPLICATES,
  markAsDuplicate,
} from "../merge.ts";

/**
 * Merges duplicates into a main ticket. If a duplicate has duplicates of its own, those are merged into the main ticket
 * too.
 */
export const merge = implement("tickets.merge", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, duplicateIds, resolveDuplicates } = params;
  const idFilter = { _id: { $in: [id, ...duplicateIds] } };
  // The names are loaded for all these tickets, because the main ticket may take over the assignee and team of any
  // duplicate.
  const preloadedTickets = await ticketsIn(store.db).find(idFilter).toArray();
  const names = await loadTicketNames(
    context,
    preloadedTickets.filter(({ buildingId }) => isStaffOf(actor, buildingId)),
  );
  return store.inTransaction(async (tx) => {
    const requestedTickets = await tickets(tx).find(idFilter).toArray();
    const accessibleById = new Map(
      requestedTickets
        .filter((ticket) => isStaffOf(actor, ticket.buildingId))
        .map((ticket) => [ticket._id, ticket]),
    );
    const mainTicket = accessibleById.get(id);
    if (
      !mainTicket ||
      duplicateIds.some((duplicateId) => !accessibleById.has(duplicateId))
    )
      throw new NotFoundError("The ticket");
    checkVersion(mainTicket, ifMatch);
    checkMainTicket(mainTicket);
    const existingDuplicates = await tickets(tx)
      .find({
        "mergedInto.id": { $in: [id, ...duplicateIds] },
        status: { $nin: [...FINAL_STATUSES] },
      })
      .toArray();
    const allDuplicates = new Map(
      [
        ...existingDuplicates,
        ...duplicateIds.flatMap((duplicateId) => accessibleById.get(duplicateId) ?? []),
      ].map((duplicate) => [duplicate._id, duplicate]),
    );
    if (allDuplicates.size > MAX_DUPLICATES)
      throw new TooManyFollowersError(MAX_DUPLICATES);
    const newDuplicates = [...allDuplicates.values()].filter(
      ({ mergedInto }) => mergedInto?.id !== id,
    );
    const updatedMain = absorbDuplicates(
      mainTicket,
      newDuplicates,
      tx.now,
      resolveDuplicates,
    );
    const numbers = duplicateIds
      .flatMap((duplicateId) => accessibleById.get(duplicateId)?.number ?? [])
      .join(", ");
    await saveMainTicket(tx, mainTicket, updatedMain, {
      actorId: actor.userId,
      reason: fillReason(REASONS.mergedDuplicates, numbers),
    });
    const watcherIds = await findStandIns(tx, updatedMain);
    for (const before of newDuplicates) {
      const after = markAsDuplicate(before, updatedMain, tx.now);
      await saveTicket(tx, before, after, { actorId: actor.userId });
      publishMerged(tx, after, updatedMain, {
        actorId: actor.userId,
        formerAssigneeId: before.assigneeId,
        ...(watcherIds && { watcherIds }),
        ...(newDuplicates.length > 1 && { isBulk: true }),
      });
      if (needsUpdateEvent(before, after))
        publishUpdated(tx, after, actor.userId, before);
      if (after.status !== before.status)
        publishStatusChange(tx, before, after, actor.userId);
    }
    return loadTicketView(tx, updatedMain, names);
  });
});

const needsUpdateEvent = (before: TicketDoc, after: TicketDoc): boolean =>
  after.priority !== before.priority || hasDifferentVisit(before, after);

async function saveMainTicket(
  tx: Tx<"tickets">,
  before: TicketDoc,
  after: TicketDoc,
  cause: ChangeCause,
): Promise<void> {
  await saveTicket(tx, before, after, cause);
  await copyAssigneeToDuplicates(tx, after, cause.actorId);
  if (after.status === before.status) await setTimers(tx, after);
  else await handleStatusChange(tx, before, after, cause.actorId);
  await continueEscalations(tx, after);
  await copyVisitToDuplicates(tx, before, after, cause.actorId);
  if (needsUpdateEvent(before, after)) publishUpdated(tx, after, cause.actorId, before);
  if (after.assigneeId !== null && before.assigneeId === null)
    publishAssigned(tx, after, after.assigneeId, cause.actorId);
}
