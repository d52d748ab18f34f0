/**
 * The stored type of a quote, which is a customer's request to one provider with the offers that follow, and who may
 * see a quote.
 */

import type { Static } from "typebox";
import { DAY_MS, later } from "#backbone/basics";
import { actsForCustomer, type Order } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { translateReason } from "#shared/reasons";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { CancellationPolicy, ListingDoc } from "../listings/model.ts";
import { maskContacts } from "../mask.ts";
import { quoteStates } from "../states.ts";
import { IllegalQuoteStepError } from "./errors.ts";
import {
  CounterSchema,
  OfferSchema,
  QuoteSchema,
  type QuoteStatusSchema,
  type Side,
} from "./schemas.ts";

export type { Side } from "./schemas.ts";

export type QuoteStatus = Static<typeof QuoteStatusSchema>;

export interface OfferLine {
  text: string;
  amount: number;
  taxRate: number;
}

export interface Offer {
  version: number;
  lines: OfferLine[];
  amount: number;
  from: Date;
  to: Date;
  /**
   * The duration of the work, if the customer may choose its start. If it is null, the work lasts from `from` to `to`.
   */
  minutes: number | null;
  message: string | null;
  expiresAt: Date;
  createdAt: Date;
}

export interface CounterOffer {
  offerVersion: number;
  amount: number | null;
  from: Date | null;
  to: Date | null;
  message: string | null;
  createdAt: Date;
}

export interface QuoteDoc extends ResourceDoc {
  requestId: string;
  /**
   * The quote's number among the quotes of the same request, from 0 to 4. A unique index on `requestId` and `seat`
   * ensures that concurrent requests can't exceed the limit of five quotes.
   */
  seat: number;
  listingId: string;
  title: string;
  providerId: string;
  /** The provider's name at the time of the request. It is empty if the provider has deleted their account. */
  providerName: string;
  /** The provider's user id, or null if the provider has deleted their account. */
  providerUserId: string | null;
  /**
   * The user who requested the quote, or who accepted it for a building. It is null if that user has deleted their
   * account.
   */
  customerId: string | null;
  /** True if the building is the customer, so that all its managers can act on the quote. */
  forBuilding?: boolean;
  byCaretaker?: boolean;
  buildingId: string;
  /**
   * The unit in which the customer lives. It is null if they don't live in the building or have deleted their account,
   * and for a manager's request without a listing.
   */
  unitId: string | null;
  ticketId: string | null;
  description: string;
  currency: string;
  /**
   * The part of the price that the building keeps, in basis points. It is copied from the settings when the quote is
   * requested.
   */
  commissionRate: number;
  cancellation: CancellationPolicy;
  status: QuoteStatus;
  /**
   * For a closed quote, its status before another quote for the same request was accepted. Reopening restores this
   * status.
   */
  closedFrom: QuoteStatus | null;
  reason: string | null;
  offers: Offer[];
  counters: CounterOffer[];
  expiresAt: Date | null;
  jobId: string | null;
  /**
   * True once the quote's job is booked. From then on, contact details are not masked in the description, offers and
   * counter-offers.
   */
  booked: boolean;
  /**
   * The payments that the billing service is refunding because they booked no job. They are remembered so that they
   * can't book a job if the offer is accepted again.
   */
  releasedPaymentIds?: string[];
}

/** A new request expires after this many days, unless the provider makes an offer. */
const REQUEST_VALID_DAYS = 14;

export interface QuoteParams {
  requestId: string;
  seat: number;
  customerId: string;
  forBuilding?: true;
  byCaretaker?: true;
  buildingId: string;
  unitId: string | null;
  ticketId: string | null;
  description: string;
  currency: string;
  commissionRate: number;
}

export const newQuote = (
  id: string,
  listing: ListingDoc,
  params: QuoteParams,
  now: Date,
): QuoteDoc => ({
  _id: id,
  ...params,
  listingId: listing._id,
  title: listing.title,
  providerId: listing.providerId,
  providerName: listing.providerName,
  providerUserId: listing.userId,
  cancellation: listing.cancellation,
  status: "requested",
  closedFrom: null,
  reason: null,
  offers: [],
  counters: [],
  expiresAt: later(now, REQUEST_VALID_DAYS * DAY_MS),
  jobId: null,
  booked: false,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** The statuses in which the customer and the provider are still negotiating. */
export const OPEN_STATUSES: readonly QuoteStatus[] = [
  "requested",
  "offered",
  "countered",
];

/**
 * Returns the quote with a new status and the given changes. The previous reason is cleared.
 * @throws IllegalQuoteStepError if the state machine doesn't allow this change of status
 */
export function withStatus(
  quote: QuoteDoc,
  status: QuoteStatus,
  changes: Partial<QuoteDoc>,
  now: Date,
): QuoteDoc {
  const allowedStatuses = quoteStates.steps[quote.status];
  if (!allowedStatuses.includes(status))
    throw new IllegalQuoteStepError(quote.status, status, allowedStatuses);
  return revise(quote, now, { reason: null, ...changes, status });
}

export const getLatestOffer = ({ offers }: Pick<QuoteDoc, "offers">): Offer | undefined =>
  offers.at(-1);

export const getActorSide = (
  quote: Order & Pick<QuoteDoc, "providerUserId">,
  actor: Actor,
): Side | undefined =>
  quote.providerUserId === actor.userId
    ? "provider"
    : actsForCustomer(actor, quote)
      ? "customer"
      : undefined;

export const canSee = (quote: QuoteDoc, actor: Actor): boolean =>
  getActorSide(quote, actor) !== undefined;

const viewOffer = viewOf(
  OfferSchema,
  (offer: Offer, currency: string, mask: (text: string) => string) => ({
    currency,
    lines: offer.lines.map((line) => ({ ...line, text: mask(line.text) })),
    message: offer.message === null ? null : mask(offer.message),
  }),
);
const viewCounter = viewOf(
  CounterSchema,
  ({ message }: CounterOffer, mask: (text: string) => string) => ({
    message: message === null ? null : mask(message),
  }),
);

/**
 * Converts a quote to a response. Until a job is booked, e-mail addresses and phone numbers are masked in the texts
 * that the other side has written.
 */
export const viewQuote = viewOf(QuoteSchema, (doc: QuoteDoc, actor: Actor) => {
  const side = getActorSide(doc, actor);
  const buildMask = (authorSide: Side) => (text: string) =>
    doc.booked || side === authorSide ? text : maskContacts(text);
  const [maskCustomerText, maskProviderText] = [
    buildMask("customer"),
    buildMask("provider"),
  ];
  const reason = doc.reason === null ? null : maskContacts(doc.reason);
  return {
    forBuilding: doc.forBuilding === true,
    side: side ?? null,
    description: maskCustomerText(doc.description),
    reason,
    reasonText: translateReason(reason, actor.locale),
    offers: doc.offers.map((offer) => viewOffer(offer, doc.currency, maskProviderText)),
    counters: doc.counters.map((counter) => viewCounter(counter, maskCustomerText)),
  };
});
