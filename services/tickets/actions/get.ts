import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { loadDuplicateJobsOf } from "../merging/duplicate-jobs.ts";
import { loadDuplicates } from "../merging/load-duplicates.ts";
import type { TicketDoc } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { canReadDuplicates, canWorkOn } from "../rights.ts";
import { viewTicket } from "../views.ts";

export const get = implement("tickets.get", async (context) => {
  const { params, actor, call, reads, store } = context;
  const ticket = await reads.byId<TicketDoc>(params.id);
  if (!ticket || !canWorkOn(actor, ticket)) throw new NotFoundError("The ticket");
  const [names, duplicateJobs, listDuplicates] = await Promise.all([
    loadTicketNames(context, [ticket]),
    loadDuplicateJobsOf(store.db, ticket),
    canReadDuplicates(actor, ticket) ? loadDuplicates(context, [ticket._id]) : undefined,
  ]);
  const duplicates = listDuplicates?.(ticket._id) ?? [];
  const view = {
    ...viewTicket(ticket, names, duplicateJobs),
    ...(duplicates.length > 0 && { duplicates }),
  };
  const { reporterId: userId, buildingId } = ticket;
  if (userId === null || userId === actor.userId) return view;
  const { contact } = await call("residency.contactOf", { userId, buildingId });
  if (!contact) return view;
  const { email, phone } = contact;
  return { ...view, reporterContact: { email, phone } };
});
