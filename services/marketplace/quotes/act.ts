/** Changes a quote on behalf of one of its sides. */

import type { Store } from "#backbone";
import type { Actor } from "#shared/actor";
import { inTurn } from "../contest.ts";
import { recordStep } from "../history.ts";
import { type MarketTx, QUOTE, readForChange } from "../repository.ts";
import { saveQuote } from "./change.ts";
import { OtherSideError } from "./errors.ts";
import { canSee, type QuoteDoc, type Side, sideOf, viewQuote } from "./model.ts";

export interface QuoteCaller {
  params: { id: string };
  actor: Actor;
  store: Store<"marketplace">;
  ifMatch: number | undefined;
}

/** @throws NotFoundError, VersionMismatchError, OtherSideError */
export async function readQuote(
  tx: MarketTx,
  { params: { id }, actor, ifMatch }: QuoteCaller,
  only?: Side,
): Promise<{ quote: QuoteDoc; side: Side }> {
  const quote = await readForChange(tx, QUOTE, { id, actor, ifMatch }, canSee);
  const side = sideOf(quote, actor);
  if (side === undefined || (only !== undefined && side !== only))
    throw new OtherSideError(only ?? "customer");
  return { quote, side };
}

interface Step {
  /** Default: either side. */
  only?: Side;
  decide: (quote: QuoteDoc, side: Side, now: Date) => QuoteDoc;
  tell: (tx: MarketTx, before: QuoteDoc, after: QuoteDoc) => void;
  /** Additional conditions outside the quote. */
  check?: (tx: MarketTx, quote: QuoteDoc) => Promise<void>;
}

export const changeQuote = (caller: QuoteCaller, { only, decide, tell, check }: Step) =>
  inTurn(caller.store, caller.params.id, async (tx) => {
    const { quote: before, side } = await readQuote(tx, caller, only);
    await check?.(tx, before);
    const after = decide(before, side, tx.now);
    await saveQuote(tx, after);
    await recordStep(tx, after, caller.actor.userId);
    tell(tx, before, after);
    return viewQuote(after, caller.actor);
  });
