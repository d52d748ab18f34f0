/** Actions with which the customer or the provider declines or withdraws a quote. */
import { implement } from "#shared/domain/implement";
import { changeQuote } from "../quotes/change-by-user.ts";
import { decline, withdraw } from "../quotes/decisions.ts";
import { publishQuoteTransition } from "../quotes/events.ts";

export const declineQuote = implement("marketplace.declineQuote", (context) =>
  changeQuote(context, {
    decide: (quote, side, now) =>
      decline(quote, side, context.params.reason ?? null, now),
    publish: (tx, before, after) =>
      publishQuoteTransition(tx, before, after, context.actor.userId),
  }),
);

export const withdrawQuote = implement("marketplace.withdrawQuote", (context) =>
  changeQuote(context, {
    decide: (quote, side, now) =>
      withdraw(quote, side, context.params.reason ?? null, now),
    publish: (tx, before, after) =>
      publishQuoteTransition(tx, before, after, context.actor.userId),
  }),
);
