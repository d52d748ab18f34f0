import { implement } from "#shared/domain/implement";
import { canSee, viewQuote } from "../quotes/model.ts";
import { findVisible, QUOTE } from "../repository.ts";

export const getQuote = implement(
  "marketplace.getQuote",
  async ({ params, actor, store }) =>
    viewQuote(
      await findVisible(store.db, QUOTE, params.id, (quote) => canSee(quote, actor)),
      actor,
    ),
);
