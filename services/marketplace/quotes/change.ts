/** Changes of quotes: read, decide, write, publish. */

import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { recordStep } from "../history.ts";
import { type MarketTx, quotes } from "../repository.ts";
import { SYSTEM } from "../system.ts";
import { closeRival, dueOf, expire, release, reopenRival } from "./decisions.ts";
import { publishQuoteStep } from "./events.ts";
import { OPEN, type QuoteDoc } from "./model.ts";

const KIND = "quote";

interface Data {
  quoteId: string;
}

/** Saves a quote and replaces its timer. A quote that has ended has none. */
export async function saveQuote(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  await overwrite(tx, quotes, quote);
  await setQuoteTimer(tx, quote);
}

export async function setQuoteTimer(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  const dueAt = dueOf(quote);
  const job = { kind: KIND, key: quote._id };
  if (dueAt) await tx.reschedule({ ...job, data: { quoteId: quote._id }, dueAt });
  else await tx.unschedule(job);
}

/** For changes without a specific event. */
export async function stepQuote(
  tx: MarketTx,
  before: QuoteDoc,
  after: QuoteDoc,
  actorId: string,
): Promise<void> {
  await saveQuote(tx, after);
  await recordStep(tx, after, actorId);
  publishQuoteStep(tx, before, after, actorId);
}

const rivalsOf = (
  tx: MarketTx,
  { _id, requestId }: QuoteDoc,
  status: QuoteDoc["status"][],
): Promise<QuoteDoc[]> =>
  quotes(tx)
    .find({ requestId, _id: { $ne: _id }, status: { $in: status } })
    .toArray();

export async function closeRivals(
  tx: MarketTx,
  quote: QuoteDoc,
  actorId: string,
): Promise<void> {
  for (const rival of await rivalsOf(tx, quote, [...OPEN]))
    await stepQuote(tx, rival, closeRival(rival, tx.now), actorId);
}

/** The job of an accepted quote did not come about. The quote and its competitors are open again. */
export async function releaseQuote(
  tx: MarketTx,
  quote: QuoteDoc,
  reason: string,
): Promise<void> {
  if (quote.status !== "accepted") return;
  const after = release(quote, reason, tx.now);
  await stepQuote(tx, quote, after, SYSTEM);
  await reopenRivals(tx, quote);
}

async function reopenRivals(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  for (const rival of await rivalsOf(tx, quote, ["closed"]))
    await stepQuote(tx, rival, reopenRival(rival, tx.now), SYSTEM);
}

export async function stepQuoteIfDue(tx: MarketTx, quoteId: string): Promise<void> {
  const quote = await quotes(tx).findOne({ _id: quoteId });
  const dueAt = quote && dueOf(quote);
  if (!dueAt) return;
  if (dueAt <= tx.now) await stepQuote(tx, quote, expire(quote, tx.now), SYSTEM);
  else await setQuoteTimer(tx, quote);
}

export const quoteDue: JobKind<"marketplace", Data> = {
  kind: KIND,
  run:
    async ({ data }) =>
    (tx) =>
      stepQuoteIfDue(tx, data.quoteId),
  ...untilDone,
};
