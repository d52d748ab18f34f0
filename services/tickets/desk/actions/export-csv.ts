import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { longSheetOf } from "#shared/text/spreadsheet";
import type { TicketDoc } from "../../model.ts";
import { namesOfTickets } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { questionOf } from "../ask.ts";
import { MAX_ROWS, pageOfTickets } from "../page.ts";

const COLUMNS = [
  "number",
  "status",
  "priority",
  "category",
  "title",
  "description",
  "unitName",
  "reporterName",
  "assigneeName",
  "createdAt",
  "updatedAt",
  "dueAt",
  "resolution",
  "rating",
  "id",
  "unitId",
  "reporterId",
  "assigneeId",
];

export const exportCsv = implement("tickets.exportCsv", async (context) => {
  const { params, actor, store, now } = context;
  if (!isStaffOf(actor, params.buildingId)) throw new NotFoundError("The building");
  const { sort = "-created" } = params;
  const { items } = await pageOfTickets(store.db, {
    ...questionOf(actor, params, now),
    limit: MAX_ROWS,
    sort,
  });
  const names = await namesOfTickets(context, items);
  const rowOf = (ticket: TicketDoc) => viewTicket(ticket, names);
  return { csv: await longSheetOf(items, COLUMNS, rowOf, params.acceptLanguage) };
});
