/** Pure functions for negotiating a quote: offers, counter-offers, acceptance, withdrawal and expiry. */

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
  type CounterOffer,
  getLatestOffer,
  type Offer,
  type OfferLine,
  OPEN_STATUSES,
  type QuoteDoc,
  type QuoteStatus,
  type Side,
  withStatus,
} from "./model.ts";

/**
 * The length of a slot in a provider's calendar. A job reserves whole slots, so an offer must start and end on a
 * multiple of this time.
 */
export const SLOT_MS = 15 * MINUTE_MS;
const MAX_JOB_DAYS = 14;
const OFFER_VALID_DAYS = 7;
/** After a counter-offer, the quote stays open for at least this many days, so that the provider has time to answer. */
const COUNTER_ANSWER_DAYS = 3;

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

/**
 * Checks the hours of a job. They must be in the future, start and end on a quarter of an hour, and last at most 14
 * days.
 * @throws OfferHoursError
 */
export function checkHours({ from, to }: Span, now: Date): void {
  for (const [field, time] of [["from", from] as const, ["to", to] as const])
    if (time.getTime() % SLOT_MS !== 0)
      throw new OfferHoursError(field, "must be a multiple of 15 minutes");
  if (from <= now) throw new OfferHoursError("from", "must be in the future");
  if (to <= from) throw new OfferHoursError("to", "must be later than from");
  if (to.getTime() - from.getTime() > MAX_JOB_DAYS * DAY_MS)
    throw new OfferHoursError("to", `must be within ${MAX_JOB_DAYS} days of from`);
}

/**
 * Returns the quote with its status changed to `offered` or `countered`. It throws unless the quote is still being
 * negotiated. The state machine alone would also let an accepted or closed quote return to `offered`, but users may not
 * trigger that.
 */
function continueNegotiation(
  quote: QuoteDoc,
  to: "offered" | "countered",
  now: Date,
): QuoteDoc {
  if (!OPEN_STATUSES.includes(quote.status))
    throw new IllegalQuoteStepError(quote.status, to, []);
  return withStatus(quote, to, {}, now);
}

/**
 * Returns the quote with a new offer from the provider, which replaces the previous offer.
 * @throws IllegalQuoteStepError, OfferHoursError, OfferFieldsError, OfferCurrencyError, OfferTooHighError
 */
export function makeOffer(quote: QuoteDoc, params: OfferParams, now: Date): QuoteDoc {
  const span = { from: new Date(params.from), to: new Date(params.to) };
  const { minutes = null, message = null } = params;
  // The status is checked before the offer's fields, because correcting a field would not help if the quote is closed.
  const updatedQuote = continueNegotiation(quote, "offered", now);
  if (params.currency !== undefined && params.currency !== quote.currency)
    throw new OfferCurrencyError(quote.currency);
  checkHours(span, now);
  if (minutes !== null && minutes * MINUTE_MS > span.to.getTime() - span.from.getTime())
    throw new OfferFieldsError("minutes", "is longer than the time between from and to");
  const lines: OfferLine[] = params.lines.map(({ text, amount, taxRate = 0 }) => ({
    text,
    amount,
    taxRate,
  }));
  const amount = lines.reduce((sum, line) => sum + line.amount, 0);
  if (amount > MAX_AMOUNT) throw new OfferTooHighError(MAX_AMOUNT);
  const defaultExpiry = Math.min(
    now.getTime() + OFFER_VALID_DAYS * DAY_MS,
    span.from.getTime(),
  );
  const expiresAt = new Date(params.expiresAt ?? defaultExpiry);
  if (expiresAt <= now) throw new OfferFieldsError("expiresAt", "must be in the future");
  if (expiresAt > span.from)
    throw new OfferFieldsError("expiresAt", "must be before the work begins");
  const version = (getLatestOffer(quote)?.version ?? 0) + 1;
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
  return { ...updatedQuote, offers: [...quote.offers, offer], expiresAt };
}

/**
 * Returns the quote with a counter-offer from the customer. The provider's latest offer stays valid, so the customer
 * can still accept it.
 * @throws IllegalQuoteStepError, OfferFieldsError
 */
export function makeCounterOffer(
  quote: QuoteDoc,
  params: CounterOfferParams,
  now: Date,
): QuoteDoc {
  const updatedQuote = continueNegotiation(quote, "countered", now);
  const { amount = null, message = null } = params;
  const [from, to] = [params.from, params.to].map((time) =>
    time === undefined ? null : new Date(time),
  );
  if (amount === null && message === null && !from && !to)
    throw new OfferFieldsError("message", "is missing: propose other terms");
  const offerVersion = getLatestOffer(quote)?.version ?? 0;
  const counterOffer: CounterOffer = {
    offerVersion,
    amount,
    from: from ?? null,
    to: to ?? null,
    message,
    createdAt: now,
  };
  const answerBy = new Date(
    Math.max(
      quote.expiresAt?.getTime() ?? 0,
      now.getTime() + COUNTER_ANSWER_DAYS * DAY_MS,
    ),
  );
  return {
    ...updatedQuote,
    counters: [...quote.counters, counterOffer],
    expiresAt: answerBy,
  };
}

/**
 * Accepts the latest offer, and returns the accepted quote, that offer, and the hours of the job.
 * @param params `from` is the start that the customer has chosen, if the offer leaves a choice
 * @throws IllegalQuoteStepError, OfferStaleError, OfferExpiredError, HoursOutsideOfferError
 */
export function accept(
  quote: QuoteDoc,
  params: { offerVersion: number; from?: string | undefined },
  jobId: string,
  now: Date,
): { quote: QuoteDoc; offer: Offer; span: Span } {
  const updatedQuote = withStatus(quote, "accepted", { jobId }, now);
  const offer = getLatestOffer(quote);
  if (!offer || offer.version !== params.offerVersion)
    throw new OfferStaleError(params.offerVersion, offer?.version ?? 0);
  if (offer.expiresAt <= now) throw new OfferExpiredError(offer.expiresAt.toISOString());
  // An accepted quote doesn't expire, because the new job's timer now enforces the deadline for paying.
  return {
    quote: { ...updatedQuote, expiresAt: null },
    offer,
    span: computeJobHours(offer, params.from),
  };
}

function computeJobHours(offer: Offer, requestedStart: string | undefined): Span {
  const from = requestedStart === undefined ? offer.from : new Date(requestedStart);
  const to = offer.minutes === null ? offer.to : later(from, offer.minutes * MINUTE_MS);
  const isWithinOffer =
    from >= offer.from &&
    to <= offer.to &&
    (offer.minutes !== null || from <= offer.from);
  if (!isWithinOffer || from.getTime() % SLOT_MS !== 0)
    throw new HoursOutsideOfferError(offer.from.toISOString(), offer.to.toISOString());
  return { from, to };
}

type EndStatus = "declined" | "withdrawn";
/** The statuses in which the customer and the provider may decline or withdraw a quote. */
const ENDABLE_STATUSES: Readonly<
  Record<EndStatus, Readonly<Record<Side, readonly QuoteStatus[]>>>
> = {
  declined: { customer: ["offered", "countered"], provider: ["requested", "countered"] },
  withdrawn: {
    customer: ["requested", "offered", "countered", "closed"],
    provider: ["offered", "countered"],
  },
};

function endQuote(
  quote: QuoteDoc,
  to: EndStatus,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc {
  if (!ENDABLE_STATUSES[to][side].includes(quote.status))
    throw new IllegalQuoteStepError(
      quote.status,
      to,
      listAllowedEndStatuses(quote, side),
    );
  return withStatus(quote, to, { reason, expiresAt: null }, now);
}
const listAllowedEndStatuses = ({ status }: QuoteDoc, side: Side): EndStatus[] =>
  (["declined", "withdrawn"] as const).filter((endStatus) =>
    ENDABLE_STATUSES[endStatus][side].includes(status),
  );

/**
 * Returns the quote as declined, which means that `side` turns down the other side's request or offer.
 * @throws IllegalQuoteStepError
 */
export const decline = (
  quote: QuoteDoc,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc => endQuote(quote, "declined", side, reason, now);
/**
 * Returns the quote as withdrawn, which means that `side` retracts its own request or offer.
 * @throws IllegalQuoteStepError
 */
export const withdraw = (
  quote: QuoteDoc,
  side: Side,
  reason: string | null,
  now: Date,
): QuoteDoc => endQuote(quote, "withdrawn", side, reason, now);
/**
 * Returns the quote as withdrawn by the system, because the customer or provider has left, or an operator has cancelled
 * the order.
 */
export const withdrawAutomatically = (
  quote: QuoteDoc,
  reason: string,
  now: Date,
): QuoteDoc => withStatus(quote, "withdrawn", { reason, expiresAt: null }, now);

/**
 * Closes a quote because the customer has accepted another provider's quote for the same request. `closedFrom`
 * remembers the status, in case the quote is reopened.
 */
export const closeCompetingQuote = (quote: QuoteDoc, now: Date): QuoteDoc =>
  withStatus(quote, "closed", { closedFrom: quote.status }, now);

/**
 * Reopens a closed quote, because the job of the quote that the customer accepted instead was cancelled unpaid. The
 * quote returns to its earlier status, or expires if its time has run out.
 */
export function reopenCompetingQuote(quote: QuoteDoc, now: Date): QuoteDoc {
  if (quote.expiresAt && quote.expiresAt <= now) return expire(quote, now);
  return withStatus(quote, quote.closedFrom ?? "requested", { closedFrom: null }, now);
}

/**
 * Reopens an accepted quote whose job was cancelled unpaid. The offer is valid again until its original expiry. If that
 * time has passed, the quote expires.
 */
export function reopenAcceptedQuote(
  quote: QuoteDoc,
  reason: string,
  now: Date,
): QuoteDoc {
  const expiresAt = getLatestOffer(quote)?.expiresAt ?? now;
  if (expiresAt <= now)
    return withStatus(quote, "expired", { reason, expiresAt: null, jobId: null }, now);
  return withStatus(quote, "offered", { reason, expiresAt, jobId: null }, now);
}

export const expire = (quote: QuoteDoc, now: Date): QuoteDoc =>
  withStatus(quote, "expired", { reason: REASONS.notDecided, expiresAt: null }, now);

/**
 * Returns when the quote expires, or undefined if it has been accepted or has ended. A closed quote still expires,
 * because it may be reopened.
 */
export const getExpiry = ({ status, expiresAt }: QuoteDoc): Date | undefined =>
  (OPEN_STATUSES.includes(status) || status === "closed") && expiresAt
    ? expiresAt
    : undefined;
