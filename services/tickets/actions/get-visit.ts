import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { canSeeVisits } from "../model.ts";
import { loadVisibleTicket, tickets } from "../repository.ts";

export const getVisit = implement("tickets.getVisit", async (context) => {
  const { params, actor, call, store } = context;
  const ticket = await loadVisibleTicket(store.db, params.id, actor);
  if (!canSeeVisits(actor, ticket)) return { visit: null };
  // For a duplicate, use the main ticket's visit, because the work is done on the main ticket.
  const mainTicket = ticket.mergedInto
    ? await tickets(store.db).findOne({ _id: ticket.mergedInto.id })
    : ticket;
  if (!mainTicket?.work) return { visit: null };
  const job = await createTolerantReader(call).get("marketplace.visitOf", {
    id: mainTicket.work.jobId,
  });
  if (!job) return { visit: null, incomplete: true };
  const { isOff, ...visit } = job;
  return { visit: isOff ? null : visit };
});
