import { implement } from "#shared/domain/implement";
import { checkProviderMayWork } from "../providers/check.ts";
import { changeQuote } from "../quotes/change-by-user.ts";
import { makeOffer as addOffer, makeCounterOffer } from "../quotes/decisions.ts";
import { publishCountered, publishOffered } from "../quotes/events.ts";

export const makeOffer = implement("marketplace.makeOffer", (context) =>
  changeQuote(context, {
    requiredSide: "provider",
    check: checkProviderMayWork,
    decide: (quote, _, now) => addOffer(quote, context.params, now),
    publish: (tx, _, after) => publishOffered(tx, after),
  }),
);

export const counterQuote = implement("marketplace.counterQuote", (context) =>
  changeQuote(context, {
    requiredSide: "customer",
    decide: (quote, _, now) => makeCounterOffer(quote, context.params, now),
    publish: (tx, _, after) => publishCountered(tx, after),
  }),
);
