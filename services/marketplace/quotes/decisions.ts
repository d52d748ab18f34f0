/** Rules for both sides of a quote, and its automatic changes. */

import { DAY_MS, later, MINUTE_MS } from "#backbone/basics";
import { REASONS } from "#shared/reasons";
import { MAX_AMOUNT } from "../schemas.ts";
import {
  HoursOutsideOfferError,
  IllegalQuoteStepError,
  OfferCurrencyError,
  OfferExpiredError,
  OfferFieldsError,
  OfferHoursError,
  OfferStaleError,
  OfferTooHighError,
} from "./errors.ts";
import {
  type Counter,
  type Line,
  type Offer,
  OPEN,
  offerOf,
  type QuoteDoc,
  type QuoteStatus,
  type Side,
  step,
} from "./model.ts";

/** Hours of offers are multiples of this, so that a provider's time can be claimed. */
export const GRID_MS = 15 * MINUTE_MS;
const LONGEST_DAYS = 14;
const OFFER_DAYS = 7;
/** Minimum time for a provider to answer a counter-offer. */
const COUNTER_DAYS = 3;

export interface Span {
  from: Date;
  to: Date;
}

export interface OfferParams {
  lines: readonly { text: string; amount: number; taxRate?: number }[];
  currency?: string;
  from: string;
  to: string;
  minutes?: number;
  message?: string;
  expiresAt?: string;
}

export interface CounterOfferParams {
  amount?: number;
  from?: string;
  to?: string;
  message?: string;
}

/** @throws OfferHoursError */
export function checkHours({ from, to }: Span, now: Date): void {
  for (const [field, at] of [["from", from] as const, ["to", to] as const])
    if (at.getTime() % GRID_MS !== 0)
      throw new OfferHoursError(field, "must be a multiple of 15 minutes");
  if (from <= now) throw new OfferHoursError("from", "must be in the future");
  if (to <= from) throw new OfferHoursError("to", "must be later than from");
  if (to.getTime() - from.getTime() > LONGEST_DAYS * DAY_MS)
    throw new OfferHoursError("to", `must be within ${LONGEST_DAYS} days of from`);
}

/** Only possible while nothing is decided. An accepted quote returns to `offered` automatically or not at all. */
function bargain(quote: QuoteDoc, to: "offered" | "countered", now: Date): QuoteDoc {
  if (!OPEN.includes(quote.status)) throw new IllegalQuoteStepError(quote.status, to, []);
  return step(quote, to, {}, now);
}

/**
 * Creates the provider's next offer, which replaces the previous one.
 * @throws IllegalQuoteStepError, OfferHoursError, OfferFieldsError, OfferCurrencyError, OfferTooHighError
 */
export function makeOffer(quote: QuoteDoc, asked: OfferParams, now: Date): QuoteDoc {
  const span = { from: new Date(asked.from), to: new Date(asked.to) };
  const { minutes = null, message = null } = asked;
  // Checks the status first, because a closed quote accepts no offers at all.
  const stepped = bargain(quote, "offered", now);
  if (asked.currency !== undefined && asked.currency !== quote.currency)
    throw new OfferCurrencyError(quote.currency);
  checkHours(span, now);
  if (minutes !== null && minutes * MINUTE_MS > span.to.getTime() - span.from.getTime())
    throw new OfferFieldsError("minutes", "is longer than the time between from and to");
  const lines: Line[] = asked.lines.map(({ text, amount, taxRate = 0 }) => ({
    text,
    amount,
    taxRate,
  }));
  const amount = lines.reduce((sum, line) => sum + line.amount, 0);
  if (amount > MAX_AMOUNT) throw new OfferTooHighError(MAX_AMOUNT);
  const usual = Math.min(now.getTime() + OFFER_DAYS * DAY_MS, span.from.getTime());
  const expiresAt = new Date(asked.expiresAt ?? usual);
  if (expiresAt <= now) throw new OfferFieldsError("expiresAt", "must be in the future");
  if (expiresAt > span.from)
    throw new OfferFieldsError("expiresAt", "must be before the work begins");
  const version = (offerOf(quote)?.version ?? 0) + 1;
  const offer: Offer = {
    version,
    lines,
    amount,
    ...span,
    minutes,
    message,
    expiresAt,
    createdAt: now,
  };
  return { ...stepped, offers: [...quote.offers, offer], expiresAt };
}

/**
 * The current offer stays valid, so the customer can still accept it. @throws IllegalQuoteStepError, OfferFieldsError
 */
export function makeCounter(
  quote: QuoteDoc,
  asked: CounterOfferParams,
  now: Date,
): QuoteDoc {
  const stepped = bargain(quote, "countered", now);
  const { amount = null, message = null } = asked;
  const [from, to] = [asked.from, asked.to].map((time) =>
    time === undefined ? null : new Date(time),
  );
  if (amount === null && message === null && !from && !to)
    throw new OfferFieldsError("message", "is missing: propose other terms");
  const offerVersion = offerOf(quote)?.version ?? 0;
  const counter: Counter = {
    offerVersion,
    amount,
    from: from ?? null,
    to: to ?? null,
    message,
    createdAt: now,
  };
  const answerBy = new Date(
    Math.max(quote.expiresAt?.getTime() ?? 0, now.getTime() + COUNTER_DAYS * DAY_MS),
  );
  return { ...stepped, counters: [...quote.counters, counter], expiresAt: answerBy };
}

/**
 * @param from the start chosen by the customer, within the offer's hours
 * @throws IllegalQuoteStepError, OfferStaleError, OfferExpiredError, HoursOutsideOfferError
 */
export function accept(
  quote: QuoteDoc,
  asked: { offerVersion: number; from?: string | undefined },
  jobId: string,
  now: Date,
): { quote: QuoteDoc; offer: Offer; span: Span } {
  const stepped = step(quote, "accepted", { jobId }, now);
  const offer = offerOf(quote);
  if (!offer || offer.version !== asked.offerVersion)
    throw new OfferStaleError(asked.offerVersion, offer?.version ?? 0);
  if (offer.expiresAt <= now) throw new OfferExpiredError(offer.expiresAt.toISOString());
  // The job has its own timer.
  return {
    quote: { ...stepped, expiresAt: null },
    offer,
    span: hoursOf(offer, asked.from),
  };
}

function hoursOf(offer: Offer, asked: string | undefined): Span {
  const from = asked === undefined ? offer.from : new Date(asked);
  const to = offer.minutes === null ? offer.to : later(from, offer.minutes * MINUTE_MS);
  const isWithin =
    from >= offer.from &&
    to <= offer.to &&
    (offer.minutes !== null || from <= offer.from);
  if (!isWithin || from.getTime() % GRID_MS !== 0)
    throw new HoursOutsideOfferError(offer.from.toISOString(), offer.to.toISOString());
  return { from, to };
}

type End = "declined" | "withdrawn";
/** The statuses in which each side can decline or withdraw. */
const MAY: Readonly<Record<End, Readonly<Record<Side, readonly QuoteStatus[]>>>> = {
  declined: { customer: ["offered", "countered"], provider: ["requested", "countered"] },
  withdrawn: {
    customer: ["requested", "offered", "countered", "closed"],
    provider: ["offered", "countered"],
  },
};

function end(
  quote: QuoteDoc,
  to: End,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc {
  if (!MAY[to][side].includes(quote.status))
    throw new IllegalQuoteStepError(quote.status, to, legalEnds(quote, side));
  return step(quote, to, { reason, expiresAt: null }, now);
}
const legalEnds = ({ status }: QuoteDoc, side: Side): End[] =>
  (["declined", "withdrawn"] as const).filter((one) => MAY[one][side].includes(status));

/** Declines the other side's proposal. @throws IllegalQuoteStepError */
export const decline = (
  quote: QuoteDoc,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc => end(quote, "declined", side, reason, now);
/** Withdraws one's own proposal. @throws IllegalQuoteStepError */
export const withdraw = (
  quote: QuoteDoc,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc => end(quote, "withdrawn", side, reason, now);
/** One of the sides has left, so an open quote ends. */
export const abandon = (quote: QuoteDoc, reason: string, now: Date): QuoteDoc =>
  step(quote, "withdrawn", { reason, expiresAt: null }, now);

/** Another quote for the same request was accepted. */
export const closeRival = (quote: QuoteDoc, now: Date): QuoteDoc =>
  step(quote, "closed", { closedFrom: quote.status }, now);

/** The job of the accepted quote did not come about. */
export function reopenRival(quote: QuoteDoc, now: Date): QuoteDoc {
  if (quote.expiresAt && quote.expiresAt <= now) return expire(quote, now);
  return step(quote, quote.closedFrom ?? "requested", { closedFrom: null }, now);
}

/** The job of an accepted quote did not come about. Its offer is valid again until its original expiry. */
export function release(quote: QuoteDoc, reason: string, now: Date): QuoteDoc {
  const expiresAt = offerOf(quote)?.expiresAt ?? now;
  if (expiresAt <= now)
    return step(quote, "expired", { reason, expiresAt: null, jobId: null }, now);
  return step(quote, "offered", { reason, expiresAt, jobId: null }, now);
}

export const expire = (quote: QuoteDoc, now: Date): QuoteDoc =>
  step(quote, "expired", { reason: REASONS.notDecided, expiresAt: null }, now);

/** When the quote expires. */
export const dueOf = ({ status, expiresAt }: QuoteDoc): Date | undefined =>
  (OPEN.includes(status) || status === "closed") && expiresAt ? expiresAt : undefined;
