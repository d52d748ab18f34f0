import { mapPage } from "#backbone/contracts";
import { implement } from "#shared/domain/implement";
import { namesOfTickets } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { pageOfTickets } from "../page.ts";
import { includeDuplicates, scopesOf } from "../scope.ts";
import { saying } from "../words.ts";

/** A caller names the number of their own ticket, whether or not it has been merged. */
export const findByNumber = implement("tickets.findByNumber", async (context) => {
  const { number, ...paging } = context.params;
  const page = await pageOfTickets(context.store.db, {
    ...paging,
    scopes: scopesOf(context.actor, undefined).map(includeDuplicates),
    filter: [{ number }],
    words: saying(String(number)),
    sort: "-created",
  });
  const names = await namesOfTickets(context, page.items);
  return mapPage(page, (ticket) => viewTicket(ticket, names));
});
