import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { type ActionContext, implement } from "#shared/domain/implement";
import { raiseDeclared, raiseFor } from "../alarm.ts";
import { dangersOf } from "../danger.ts";
import { publishUpdated } from "../events.ts";
import { update as decide, type TicketChanges, type TicketDoc } from "../model.ts";
import { namesOfTickets } from "../names.ts";
import { changeTicket, findVisible, loadFollowers, saveTicket } from "../repository.ts";
import { siteOf } from "../site.ts";
import { setTimers } from "../timers.ts";
import { viewTicket } from "../views.ts";
import { shareVisit } from "../visit.ts";

export const update = implement("tickets.update", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, isEmergency, visitAt, ...fields } = params;
  const changes: TicketChanges = {
    ...fields,
    ...(visitAt !== undefined && {
      visitAt: visitAt === null ? null : new Date(visitAt),
    }),
  };
  const names = await namesAfter(context, id, changes.unitId);
  return store.inTransaction(async (tx) => {
    const change = (ticket: TicketDoc): TicketDoc => {
      const next = decide(ticket, changes, actor, tx.now);
      if (isEmergency === false)
        return { ...next, deniedDangers: dangersOf(next).map(toReportedDanger) };
      // A "no" holds only for the text that it was given for, but staff who correct a word must wake nobody.
      const isSame =
        next.title === ticket.title && next.description === ticket.description;
      const holds = !isEmergency && (isSame || isStaffOf(actor, ticket.buildingId));
      return holds ? next : { ...next, deniedDangers: null };
    };
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, change);
    await setTimers(tx, after);
    publishUpdated(tx, after, actor.userId, before);
    await shareVisit(tx, before, after, actor.userId);
    if (before.priority === "urgent" && after.priority !== "urgent")
      await lowerDuplicates(tx, after, actor);
    if (isEmergency) {
      const raised = await raiseDeclared(tx, after, dangersOf(after), actor, names);
      return viewTicket(raised, names);
    }
    // Staff who choose a priority have read the text.
    const isNewText = (changes.title ?? changes.description) !== undefined;
    // Staff who edit a resolved ticket describe what is over.
    const isOver = after.status === "resolved" && isStaffOf(actor, after.buildingId);
    if (!isNewText || isOver || changes.priority !== undefined || isEmergency === false)
      return viewTicket(after, names);
    const hasLapsed = before.deniedDangers && !after.deniedDangers;
    const known = hasLapsed ? [] : dangersOf(before).map(({ kind }) => kind);
    const added = dangersOf(after).filter(({ kind }) => !known.includes(kind));
    return viewTicket(await raiseFor(tx, after, added, names), names);
  });
});

/** Staff who lower a ticket have judged the dangers that were merged into it too. */
async function lowerDuplicates(
  tx: Tx<"tickets">,
  { _id, priority }: TicketDoc,
  actor: Actor,
): Promise<void> {
  for (const duplicate of await loadFollowers(tx, _id)) {
    if (duplicate.priority !== "urgent") continue;
    const lowered = decide(duplicate, { priority }, actor, tx.now);
    await saveTicket(tx, duplicate, lowered, { actorId: actor.userId });
    publishUpdated(tx, lowered, actor.userId);
  }
}

/** @param unitId the new place @throws NotFoundError, also for a place in another building */
async function namesAfter(
  context: ActionContext<"tickets.update">,
  id: string,
  unitId: string | undefined,
) {
  const { actor, call, store } = context;
  const ticket = await findVisible(store.db, id, actor);
  if (unitId === undefined) return namesOfTickets(context, [ticket]);
  const { buildingId } = await siteOf(store.db, call, unitId, actor.userId);
  if (buildingId !== ticket.buildingId) throw new NotFoundError("The unit");
  return namesOfTickets(context, [{ ...ticket, unitId }]);
}
