import { isPerson, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readerOf } from "#shared/domain/reader";
import { findVisible, tickets } from "../repository.ts";

export const getVisit = implement("tickets.getVisit", async (context) => {
  const { params, actor, call, store } = context;
  const ticket = await findVisible(store.db, params.id, actor);
  // Who comes to a flat is no business of somebody who has moved out.
  const hasLeft = ticket.reporterLeft && isPerson(actor, ticket.reporterId);
  if (hasLeft && !isStaffOf(actor, ticket.buildingId)) return { visit: null };
  // The reporter of a duplicate waits for the same visit.
  const main = ticket.mergedInto
    ? await tickets(store.db).findOne({ _id: ticket.mergedInto.id })
    : ticket;
  if (!main?.work) return { visit: null };
  const job = await readerOf(call).one("marketplace.visitOf", { id: main.work.jobId });
  if (!job) return { visit: null, incomplete: true };
  const { isOff, ...visit } = job;
  return { visit: isOff ? null : visit };
});
