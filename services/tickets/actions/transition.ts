import { implement } from "#shared/domain/implement";
import { transition as decide, stepOf } from "../model.ts";
import { namesBefore } from "../names.ts";
import { changeTicket } from "../repository.ts";
import { stepTaken } from "../steps.ts";
import { viewTicket } from "../views.ts";

export const transition = implement("tickets.transition", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ...asked } = params;
  const step = stepOf(asked);
  const names = await namesBefore(context, id);
  return store.inTransaction(async (tx) => {
    const { before, after } = await changeTicket(tx, { id, actor, ifMatch }, (ticket) =>
      decide(ticket, step, actor, tx.now),
    );
    await stepTaken(tx, before, after, actor.userId);
    return viewTicket(after, names);
  });
});
