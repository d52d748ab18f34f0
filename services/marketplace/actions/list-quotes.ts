import type { Filter } from "mongodb";
import { customerFilters } from "#shared/access/rights";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OPEN, type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { quotes } from "../repository.ts";

export const listQuotes = implement(
  "marketplace.listQuotes",
  ({ params, actor, store }) => {
    const { status, open, requestId, ticketId } = params;
    const filter: Filter<QuoteDoc> = {
      // Outside the alternatives, the status would let MongoDB read the quotes of all buildings that have it.
      $or: [...customerFilters(actor), { providerUserId: actor.userId }].map((whose) => ({
        ...whose,
        ...(status !== undefined && { status }),
      })),
      ...(open !== undefined && {
        $and: [{ status: open ? { $in: OPEN } : { $nin: OPEN } }],
      }),
      ...(requestId !== undefined && { requestId }),
      ...(ticketId !== undefined && { ticketId }),
    };
    return findPage(quotes(store.db), filter, params, (doc) => viewQuote(doc, actor));
  },
);
