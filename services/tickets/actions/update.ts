import { NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import { raiseFor } from "../alarm.ts";
import { dangersOf } from "../danger.ts";
import { publishUpdated } from "../events.ts";
import { update as decide } from "../model.ts";
import { namesOfTickets } from "../names.ts";
import { changeTicket, findVisible } from "../repository.ts";
import { siteOf } from "../site.ts";
import { setTimers } from "../timers.ts";
import { viewTicket } from "../views.ts";

export const update = implement("tickets.update", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ...changes } = params;
  const names = await namesAfter(context, id, changes.unitId);
  return store.inTransaction(async (tx) => {
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, (ticket) =>
      decide(ticket, changes, actor, tx.now),
    );
    await setTimers(tx, after);
    publishUpdated(tx, after, actor.userId);
    // Staff who choose a priority have read the text.
    const isNewText = (changes.title ?? changes.description) !== undefined;
    if (!isNewText || changes.priority !== undefined) return viewTicket(after, names);
    const known = dangersOf(before).map(({ kind }) => kind);
    const added = dangersOf(after).filter(({ kind }) => !known.includes(kind));
    return viewTicket(await raiseFor(tx, after, added, names), names);
  });
});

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
