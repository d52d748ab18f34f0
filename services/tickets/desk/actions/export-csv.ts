import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { formatLargeCsv } from "#shared/text/spreadsheet";
import { findActiveDanger } from "../../danger.ts";
import type { TicketDoc } from "../../model.ts";
import { loadTicketNames } from "../../names.ts";
import { viewTicket } from "../../views.ts";
import { MAX_ROWS, pageOfTickets } from "../page.ts";
import { buildDeskQuery } from "../query.ts";
import { includeDuplicates } from "../scope.ts";
import { computeTotals } from "../totals.ts";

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
  "mergedInto",
  "visitAt",
  "danger",
];

export const exportCsv = implement("tickets.exportCsv", async (context) => {
  const { params, actor, store, now } = context;
  if (!isStaffOf(actor, params.buildingId)) throw new NotFoundError("The building");
  const { sort = "-created", duplicates = true } = params;
  const { scopes, ...baseQuery } = await buildDeskQuery(store.db, actor, params, now);
  const query = {
    ...baseQuery,
    scopes: duplicates ? scopes.map(includeDuplicates) : scopes,
  };
  const { items, nextCursor } = await pageOfTickets(store.db, {
    ...query,
    limit: MAX_ROWS,
    sort,
  });
  const names = await loadTicketNames(context, items);
  const toRow = (ticket: TicketDoc) => ({
    ...viewTicket(ticket, names),
    mergedInto: ticket.mergedInto?.number ?? null,
    danger: findActiveDanger(ticket) ?? null,
  });
  const csv = await formatLargeCsv(items, COLUMNS, toRow, params.acceptLanguage);
  if (nextCursor === null) return { csv };
  const { total } = await computeTotals(store.db, query, now);
  return { csv, omitted: Math.max(1, total - items.length) };
});
