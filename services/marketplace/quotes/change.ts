/** Saves changes of a quote, publishes their events, and runs the timer that expires a quote. */

import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { recordHistory } from "../history.ts";
import { type MarketTx, quotes } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";
import {
  closeCompetingQuote,
  expire,
  getExpiry,
  reopenAcceptedQuote,
  reopenCompetingQuote,
} from "./decisions.ts";
import { publishQuoteTransition } from "./events.ts";
import { OPEN_STATUSES, type QuoteDoc } from "./model.ts";

const QUOTE_TIMER_JOB = "quote";

interface TimerData {
  quoteId: string;
}

/**
 * Saves a quote, and sets its expiry timer to match. The timer is cancelled if the quote has been accepted or has
 * ended.
 */
export async function saveQuote(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  await overwrite(tx, quotes, quote);
  await setQuoteTimer(tx, quote);
}

export async function setQuoteTimer(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  const dueAt = getExpiry(quote);
  const job = { kind: QUOTE_TIMER_JOB, key: quote._id };
  if (dueAt) await tx.reschedule({ ...job, data: { quoteId: quote._id }, dueAt });
  else await tx.unschedule(job);
}

/**
 * Saves a quote's new status, and publishes the general event `quote.status_changed`. Use it for changes that have no
 * event of their own.
 */
export async function saveQuoteTransition(
  tx: MarketTx,
  before: QuoteDoc,
  after: QuoteDoc,
  actorId: string,
  reasonById?: string,
): Promise<void> {
  await saveQuote(tx, after);
  await recordHistory(tx, after, actorId);
  publishQuoteTransition(tx, before, after, actorId, reasonById);
}

const findCompetingQuotes = (
  tx: MarketTx,
  { _id, requestId }: QuoteDoc,
  statuses: QuoteDoc["status"][],
): Promise<QuoteDoc[]> =>
  quotes(tx)
    .find({ requestId, _id: { $ne: _id }, status: { $in: statuses } })
    .toArray();

export async function closeCompetingQuotes(
  tx: MarketTx,
  quote: QuoteDoc,
  actorId: string,
): Promise<void> {
  for (const competingQuote of await findCompetingQuotes(tx, quote, [...OPEN_STATUSES]))
    await saveQuoteTransition(
      tx,
      competingQuote,
      closeCompetingQuote(competingQuote, tx.now),
      actorId,
    );
}

/**
 * Reopens an accepted quote whose job was cancelled before it was paid, and the competing quotes that its acceptance
 * closed, so that the customer can choose again. A quote whose time has run out expires instead.
 */
export async function undoAcceptance(
  tx: MarketTx,
  quote: QuoteDoc,
  reason: string,
  reasonById: string,
): Promise<void> {
  if (quote.status !== "accepted") return;
  const after = reopenAcceptedQuote(quote, reason, tx.now);
  await saveQuoteTransition(tx, quote, after, SYSTEM_ACTOR_ID, reasonById);
  await reopenCompetingQuotes(tx, quote);
}

async function reopenCompetingQuotes(tx: MarketTx, quote: QuoteDoc): Promise<void> {
  for (const competingQuote of await findCompetingQuotes(tx, quote, ["closed"]))
    await saveQuoteTransition(
      tx,
      competingQuote,
      reopenCompetingQuote(competingQuote, tx.now),
      SYSTEM_ACTOR_ID,
    );
}

export async function expireQuoteIfDue(tx: MarketTx, quoteId: string): Promise<void> {
  const quote = await quotes(tx).findOne({ _id: quoteId });
  const dueAt = quote && getExpiry(quote);
  if (!dueAt) return;
  if (dueAt <= tx.now)
    await saveQuoteTransition(tx, quote, expire(quote, tx.now), SYSTEM_ACTOR_ID);
  else await setQuoteTimer(tx, quote);
}

export const quoteTimerJob: JobKind<"marketplace", TimerData> = {
  kind: QUOTE_TIMER_JOB,
  run:
    async ({ data }) =>
    (tx) =>
      expireQuoteIfDue(tx, data.quoteId),
  ...untilDone,
};
