import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { toReportedDanger } from "#shared/danger/kinds";
import { type ActionContext, implement } from "#shared/domain/implement";
import { raiseAlarmIfNew, raiseDeclaredAlarm } from "../alarm.ts";
import { detectDangers } from "../danger.ts";
import { update as decide, type TicketChanges } from "../edits.ts";
import { ReadersUnclearError } from "../errors.ts";
import { publishUpdated } from "../events.ts";
import { getLeavingTime } from "../former-reporter.ts";
import { lowerDuplicates } from "../merging/priorities.ts";
import type { TicketDoc } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { buildLeavingFields, loadHomeIds } from "../reporter-home.ts";
import { changeTicket, loadVisibleTicket } from "../repository.ts";
import { loadSite } from "../site.ts";
import { setTimers } from "../timers.ts";
import { loadTicketView } from "../views.ts";
import { copyVisitToDuplicates } from "../visit.ts";

export const update = implement("tickets.update", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, isEmergency, visitAt, toFormerReporter, ...fields } = params;
  const changes: TicketChanges = {
    ...fields,
    ...(visitAt !== undefined && {
      visitAt: visitAt === null ? null : new Date(visitAt),
    }),
  };
  const { names, homeIds } = await prepareUpdate(context, id, changes.unitId);
  return store.inTransaction(async (tx) => {
    const change = (ticket: TicketDoc): TicketDoc => {
      const next = {
        ...decide(ticket, changes, actor, tx.now),
        ...(changes.unitId &&
          ticket.reporterId &&
          buildLeavingFields(ticket, homeIds, tx.now, { unitId: changes.unitId })),
      };
      const isSameText =
        next.title === ticket.title && next.description === ticket.description;
      const isByStaff = isStaffOf(actor, ticket.buildingId);
      if (!isSameText && isByStaff && getLeavingTime(next) && !toFormerReporter)
        throw new ReadersUnclearError(
          "They would read the new title and description. Send toFormerReporter as true, or write a comment instead.",
        );
      if (isEmergency === false)
        return { ...next, deniedDangers: detectDangers(next).map(toReportedDanger) };
      // `deniedDangers` records the author's statement that nobody is in danger. The statement applies only to the text
      // it was made for, so a change of the text clears it. Edits by staff keep it, so that correcting a typo does not
      // cause an alarm.
      const keepsNoDangerStatement = !isEmergency && (isSameText || isByStaff);
      return keepsNoDangerStatement ? next : { ...next, deniedDangers: null };
    };
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, change);
    await setTimers(tx, after);
    publishUpdated(tx, after, actor.userId, before);
    await copyVisitToDuplicates(tx, before, after, actor.userId);
    if (before.priority === "urgent" && after.priority !== "urgent")
      await lowerDuplicates(tx, after, { actorId: actor.userId });
    if (isEmergency) {
      const alarmedTicket = await raiseDeclaredAlarm(
        tx,
        after,
        detectDangers(after),
        actor,
        names,
      );
      return loadTicketView(tx, alarmedTicket, names);
    }
    // A new text is checked for dangers, unless the same request sets a priority: staff have then judged the text
    // themselves.
    const isNewText = (changes.title ?? changes.description) !== undefined;
    // An edit by staff on a resolved ticket causes no alarm either, because it describes a problem that is over.
    const isStaffEditOfResolved =
      after.status === "resolved" && isStaffOf(actor, after.buildingId);
    if (
      !isNewText ||
      isStaffEditOfResolved ||
      changes.priority !== undefined ||
      isEmergency === false
    )
      return loadTicketView(tx, after, names);
    const isNoDangerStatementCleared = before.deniedDangers && !after.deniedDangers;
    const knownKinds = isNoDangerStatementCleared
      ? []
      : detectDangers(before).map(({ kind }) => kind);
    const newDangers = detectDangers(after).filter(
      ({ kind }) => !knownKinds.includes(kind),
    );
    return loadTicketView(tx, await raiseAlarmIfNew(tx, after, newDangers, names), names);
  });
});

/**
 * Loads the names of the people and places that the updated ticket will refer to. If the ticket's place changes, also
 * loads the units in which the reporter lives.
 * @param unitId the ticket's new unit or common area, if it changes
 * @throws NotFoundError if the ticket or the unit is not found, or the unit is in another building
 */
async function prepareUpdate(
  context: ActionContext<"tickets.update">,
  id: string,
  unitId: string | undefined,
) {
  const { actor, call, store } = context;
  const ticket = await loadVisibleTicket(store.db, id, actor);
  if (unitId === undefined)
    return { names: await loadTicketNames(context, [ticket]), homeIds: [] };
  const { buildingId } = await loadSite(store.db, call, unitId, actor.userId);
  if (buildingId !== ticket.buildingId) throw new NotFoundError("The unit");
  return {
    names: await loadTicketNames(context, [{ ...ticket, unitId }]),
    homeIds: await loadHomeIds(call, ticket),
  };
}
