import { implement } from "#shared/domain/implement";
import { createTolerantReader } from "#shared/domain/reader";
import { chooseWork } from "../contractor.ts";
import { isFormerReporter } from "../former-reporter.ts";
import { loadGroup, loadVisibleTicket } from "../repository.ts";

export const getVisit = implement("tickets.getVisit", async (context) => {
  const { params, actor, call, store } = context;
  const ticket = await loadVisibleTicket(store.db, params.id, actor);
  if (isFormerReporter(actor, ticket)) return { visit: null };
  const work = chooseWork([ticket, ...(await loadGroup(store.db, ticket))]);
  if (!work) return { visit: null };
  const job = await createTolerantReader(call).get("marketplace.visitOf", {
    id: work.jobId,
  });
  if (!job) return { visit: null, incomplete: true };
  const { isOff, ...visit } = job;
  return { visit: isOff ? null : visit };
});
