import { implement } from "#shared/domain/implement";
import { loadHistory } from "../history.ts";
import { canSee, viewQuote } from "../quotes/model.ts";
import { findVisible, QUOTE } from "../repository.ts";

export const getQuote = implement(
  "marketplace.getQuote",
  async ({ params, actor, call, store: { db } }) => {
    const quote = await findVisible(db, QUOTE, params.id, (doc) => canSee(doc, actor));
    return { ...viewQuote(quote, actor), ...(await loadHistory(db, call, quote, actor)) };
  },
);
