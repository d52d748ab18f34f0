import { mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadDuplicates } from "../../merging/load-duplicates.ts";
import { namesOfTickets } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { questionOf } from "../ask.ts";
import { addCovers } from "../covers.ts";
import { pageOfTickets } from "../page.ts";

export const list = implement("tickets.list", async (context) => {
  const { params, actor, store, now } = context;
  const { cursor, limit, updatedSince, number } = params;
  // A number is among the words of its ticket, which have an index.
  const asked = number ? { text: String(number), ...params } : params;
  const { filter, ...question } = questionOf(actor, asked, now);
  // The index for this order begins with the time of change.
  const sort = updatedSince === undefined ? (params.sort ?? "-created") : "updated";
  const changed =
    updatedSince === undefined ? [] : [{ updatedAt: { $gte: new Date(updatedSince) } }];
  const page = await pageOfTickets(store.db, {
    ...question,
    filter: [...filter, ...changed, ...(number ? [{ number }] : [])],
    cursor,
    limit,
    sort,
  });
  const names = await namesOfTickets(context, page.items);
  const own = page.items.filter(({ buildingId }) => isStaffOf(actor, buildingId));
  const listDuplicates = params.duplicates
    ? await loadDuplicates(
        context,
        own.map(({ _id }) => _id),
      )
    : undefined;
  const views = mapPage(page, (ticket) => ({
    ...viewTicket(ticket, names),
    ...(ticket.awaitsReply && own.includes(ticket) && { awaitsReply: true }),
    ...(listDuplicates && { duplicates: listDuplicates(ticket._id) }),
  }));
  if (!params.covers) return views;
  return { ...views, items: await addCovers(context, views.items, params.covers) };
});
