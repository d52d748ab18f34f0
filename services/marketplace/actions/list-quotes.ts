import type { Filter } from "mongodb";
import { buildCustomerFilters } from "#shared/access/rights";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OPEN_STATUSES, type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { quotes } from "../repository.ts";

export const listQuotes = implement(
  "marketplace.listQuotes",
  ({ params, actor, store }) => {
    const { status, open, requestId, ticketId } = params;
    const filter: Filter<QuoteDoc> = {
      // Puts the status filter into each `$or` branch. If it were outside the `$or`, MongoDB might choose the index on
      // `status`, and scan the quotes of all buildings.
      $or: [...buildCustomerFilters(actor), { providerUserId: actor.userId }].map(
        (accessFilter) => ({
          ...accessFilter,
          ...(status !== undefined && { status }),
        }),
      ),
      ...(open !== undefined && {
        $and: [{ status: open ? { $in: OPEN_STATUSES } : { $nin: OPEN_STATUSES } }],
      }),
      ...(requestId !== undefined && { requestId }),
      ...(ticketId !== undefined && { ticketId }),
    };
    return findPage(quotes(store.db), filter, params, (doc) => viewQuote(doc, actor));
  },
);
