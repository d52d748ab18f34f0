import { mapPage } from "#backbone/contracts";
import { matching, readTogether } from "#backbone/support";
import { isStaffOf } from "#shared/actor";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { implement } from "#shared/domain/implement";
import { buildReporterFilter } from "../../former-reporter.ts";
import {
  buildDuplicateJobsFilter,
  groupByMainTicket,
} from "../../merging/duplicate-jobs.ts";
import { loadDuplicates } from "../../merging/load-duplicates.ts";
import { buildTicketNamesQuery, loadTicketNames } from "../../names.ts";
import { tickets } from "../../repository.ts";
import { viewTicket } from "../../views.ts";
import { addCovers } from "../covers.ts";
import { pageOfTickets } from "../page.ts";
import { buildDeskQuery } from "../query.ts";

export const list = implement("tickets.list", async (context) => {
  const { params, actor, store, now } = context;
  const { cursor, limit, updatedSince, number } = params;
  // A filter on the ticket number is also applied as a text search. The number is stored among the ticket's search
  // words, so the query can then use the word index.
  const filterParams = number ? { text: String(number), ...params } : params;
  const { filter, ...query } = await buildDeskQuery(store.db, actor, filterParams, now);
  // With `updatedSince`, the list is always sorted by `updatedAt`, so that the sort index also serves the filter.
  const sort = updatedSince === undefined ? (params.sort ?? "-created") : "updated";
  const updatedFilter =
    updatedSince === undefined ? [] : [{ updatedAt: { $gte: new Date(updatedSince) } }];
  const page = await pageOfTickets(store.db, {
    ...query,
    filter: [...filter, ...updatedFilter, ...(number ? [{ number }] : [])],
    cursor,
    limit,
    sort,
  });
  const related = await readTogether(store, {
    names: buildTicketNamesQuery(page.items),
    duplicates: matching(tickets.collectionName, buildDuplicateJobsFilter(page.items)),
  });
  const duplicateJobs = groupByMainTicket(related.duplicates);
  const [names, retiredIds] = await Promise.all([
    loadTicketNames(context, page.items, [], related.names),
    params.own && page.items.some(({ reporterLeft }) => reporterLeft)
      ? loadRetiredIds(store.db)
      : undefined,
  ]);
  const staffTickets = page.items.filter(({ buildingId }) =>
    isStaffOf(actor, buildingId),
  );
  const listDuplicates = params.duplicates
    ? await loadDuplicates(
        context,
        staffTickets.map(({ _id }) => _id),
      )
    : undefined;
  const views = mapPage(page, (ticket) => ({
    ...viewTicket(ticket, names, duplicateJobs.get(ticket._id)),
    ...(ticket.awaitsReply && staffTickets.includes(ticket) && { awaitsReply: true }),
    ...(retiredIds?.includes(ticket.buildingId) && { isBuildingRetired: true }),
    ...(listDuplicates && { duplicates: listDuplicates(ticket._id) }),
  }));
  if (!params.covers) return views;
  const readable = buildReporterFilter(page.items, actor);
  return {
    ...views,
    items: await addCovers(context, views.items, params.covers, readable),
  };
});
