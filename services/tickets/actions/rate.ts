import { implement } from "#shared/domain/implement";
import { rate as decide } from "../edits.ts";
import { loadNamesByTicketId } from "../names.ts";
import { changeTicket } from "../repository.ts";
import { loadTicketView } from "../views.ts";

export const rate = implement("tickets.rate", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, rating } = params;
  const names = await loadNamesByTicketId(context, id);
  return store.inTransaction(async (tx) => {
    const { after } = await changeTicket(tx, { id, actor, ifMatch }, (ticket) =>
      decide(ticket, rating, actor, tx.now),
    );
    return loadTicketView(tx, after, names);
  });
});
