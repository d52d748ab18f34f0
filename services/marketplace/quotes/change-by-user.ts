/**
 * The common steps of the actions with which a customer or provider changes a quote: load, check, decide, save and
 * publish.
 */

import type { Store } from "#backbone";
import type { Actor } from "#shared/actor";
import { recordHistory } from "../history.ts";
import { loadForChange, type MarketTx, QUOTE } from "../repository.ts";
import { inSerialTransaction } from "../serial-transaction.ts";
import { saveQuote } from "./change.ts";
import { OtherSideError } from "./errors.ts";
import { canSee, getActorSide, type QuoteDoc, type Side, viewQuote } from "./model.ts";

export interface QuoteActionContext {
  params: { id: string };
  actor: Actor;
  store: Store<"marketplace">;
  ifMatch: number | undefined;
}

/**
 * Loads a quote in a transaction, and returns it with the side that the caller is on (customer or provider).
 * @throws NotFoundError, VersionMismatchError
 * @throws OtherSideError if the caller is not on `requiredSide`
 */
export async function loadQuoteForChange(
  tx: MarketTx,
  { params: { id }, actor, ifMatch }: QuoteActionContext,
  requiredSide?: Side,
): Promise<{ quote: QuoteDoc; side: Side }> {
  const quote = await loadForChange(tx, QUOTE, { id, actor, ifMatch }, canSee);
  const side = getActorSide(quote, actor);
  if (side === undefined || (requiredSide !== undefined && side !== requiredSide))
    throw new OtherSideError(requiredSide ?? "customer");
  return { quote, side };
}

interface QuoteChange {
  /** The only side that may make this change. By default, both the customer and the provider may make it. */
  requiredSide?: Side;
  decide: (quote: QuoteDoc, side: Side, now: Date) => QuoteDoc;
  publish: (tx: MarketTx, before: QuoteDoc, after: QuoteDoc) => void;
  /** An additional check that needs other documents, such as whether the provider may still work in the building. */
  check?: (tx: MarketTx, quote: QuoteDoc) => Promise<void>;
}

export const changeQuote = (
  caller: QuoteActionContext,
  { requiredSide, decide, publish, check }: QuoteChange,
) =>
  inSerialTransaction(caller.store, caller.params.id, async (tx) => {
    const { quote: before, side } = await loadQuoteForChange(tx, caller, requiredSide);
    await check?.(tx, before);
    const after = decide(before, side, tx.now);
    await saveQuote(tx, after);
    await recordHistory(tx, after, caller.actor.userId);
    publish(tx, before, after);
    return viewQuote(after, caller.actor);
  });
