import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { seesVisits } from "../model.ts";
import { findVisible, tickets } from "../repository.ts";

export const getVisit = implement("tickets.getVisit", async (context) => {
  const { params, actor, call, store } = context;
  const ticket = await findVisible(store.db, params.id, actor);
  if (!seesVisits(actor, ticket)) return { visit: null };
  // The reporter of a duplicate waits for the same visit.
  const main = ticket.mergedInto
    ? await tickets(store.db).findOne({ _id: ticket.mergedInto.id })
    : ticket;
  if (!main?.work) return { visit: null };
  const job = await createTolerantReader(call).one("marketplace.visitOf", {
    id: main.work.jobId,
  });
  if (!job) return { visit: null, incomplete: true };
  const { isOff, ...visit } = job;
  return { visit: isOff ? null : visit };
});
