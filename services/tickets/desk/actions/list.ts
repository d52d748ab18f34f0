import { mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadDuplicates } from "../../merging/load-duplicates.ts";
import { namesOfTickets } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { questionOf } from "../ask.ts";
import { pageOfTickets } from "../page.ts";

export const list = implement("tickets.list", async (context) => {
  const { params, actor, store, now } = context;
  const { cursor, limit, updatedSince } = params;
  const { filter, ...question } = questionOf(actor, params, now);
  // The index for this order begins with the time of change.
  const sort = updatedSince === undefined ? (params.sort ?? "-created") : "updated";
  const changed =
    updatedSince === undefined ? [] : [{ updatedAt: { $gte: new Date(updatedSince) } }];
  const page = await pageOfTickets(store.db, {
    ...question,
    filter: [...filter, ...changed],
    cursor,
    limit,
    sort,
  });
  const names = await namesOfTickets(context, page.items);
  if (!params.duplicates) return mapPage(page, (ticket) => viewTicket(ticket, names));
  const own = page.items.filter(({ buildingId }) => isStaffOf(actor, buildingId));
  const listDuplicates = await loadDuplicates(
    context,
    own.map(({ _id }) => _id),
  );
  return mapPage(page, (ticket) => ({
    ...viewTicket(ticket, names),
    duplicates: listDuplicates(ticket._id),
  }));
});
