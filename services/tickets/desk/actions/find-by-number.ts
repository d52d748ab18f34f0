import { mapPage } from "#backbone/contracts";
import { implement } from "#shared/domain/implement";
import { loadDuplicateJobs } from "../../merging/duplicate-jobs.ts";
import { loadTicketNames } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { pageOfTickets } from "../page.ts";
import { buildScopes, includeDuplicates } from "../scope.ts";
import { parseSearchWords } from "../words.ts";

/**
 * Finds tickets by their number. Merged duplicates are included, because somebody who phones the office knows only the
 * number of their own ticket.
 */
export const findByNumber = implement("tickets.findByNumber", async (context) => {
  const { number, ...paging } = context.params;
  const page = await pageOfTickets(context.store.db, {
    ...paging,
    scopes: buildScopes(context.actor, undefined).map(includeDuplicates),
    filter: [{ number }],
    words: parseSearchWords(String(number)),
    sort: "-created",
  });
  const [names, duplicateJobs] = await Promise.all([
    loadTicketNames(context, page.items),
    loadDuplicateJobs(context.store.db, page.items),
  ]);
  return mapPage(page, (ticket) =>
    viewTicket(ticket, names, duplicateJobs.get(ticket._id)),
  );
});
