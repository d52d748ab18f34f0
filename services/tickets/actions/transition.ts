import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { raiseDeclared, raiseFor } from "../alarm.ts";
import { dangersOf } from "../danger.ts";
import { transition as decide, stepOf } from "../model.ts";
import { namesBefore } from "../names.ts";
import { changeTicket } from "../repository.ts";
import { stepTaken } from "../steps.ts";
import { viewTicket } from "../views.ts";

export const transition = implement("tickets.transition", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, isEmergency, ...asked } = params;
  const step = stepOf(asked);
  const reason = step.to === "open" && step.reason;
  const dangers = reason ? dangersOf({ title: "", description: reason }) : [];
  const names = await namesBefore(context, id);
  return store.inTransaction(async (tx) => {
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, (ticket) =>
      decide(ticket, step, actor, tx.now),
    );
    const isStaff = isStaffOf(actor, after.buildingId);
    await stepTaken(tx, before, after, actor.userId, { isReasonPrivate: !isStaff });
    if (isEmergency && step.to === "open")
      return viewTicket(await raiseDeclared(tx, after, dangers, actor, names), names);
    if (isStaff || isEmergency === false) return viewTicket(after, names);
    return viewTicket(await raiseFor(tx, after, dangers, names), names);
  });
});
