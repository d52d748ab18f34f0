/** Types and permissions of quotes. */

import type { Static } from "typebox";
import { DAY_MS, later } from "#backbone/basics";
import { actsForCustomer, type Order } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { translateReason } from "#shared/reasons";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { ListingDoc, Policy } from "../listings/model.ts";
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

export interface Line {
  text: string;
  amount: number;
  taxRate: number;
}

export interface Offer {
  version: number;
  lines: Line[];
  amount: number;
  from: Date;
  to: Date;
  /** null: the work takes the whole time. */
  minutes: number | null;
  message: string | null;
  expiresAt: Date;
  createdAt: Date;
}

export interface Counter {
  offerVersion: number;
  amount: number | null;
  from: Date | null;
  to: Date | null;
  message: string | null;
  createdAt: Date;
}

export interface QuoteDoc extends ResourceDoc {
  requestId: string;
  /** Number among the request's quotes. A unique index limits how many there can be. */
  seat: number;
  listingId: string;
  title: string;
  providerId: string;
  /** Name at the time of the request. Empty: the account was deleted. */
  providerName: string;
  /** The provider's account. null: it was deleted. */
  providerUserId: string | null;
  /** Who has placed or accepted it. */
  customerId: string | null;
  /** The building is the customer. */
  forBuilding?: boolean;
  byCaretaker?: boolean;
  buildingId: string;
  /** The unit through which the customer asks. null: as staff. */
  unitId: string | null;
  ticketId: string | null;
  description: string;
  currency: string;
  /** The platform's part of the price, in basis points. */
  commissionRate: number;
  cancellation: Policy;
  status: QuoteStatus;
  /** Status before a competing quote was accepted. */
  closedFrom: QuoteStatus | null;
  reason: string | null;
  offers: Offer[];
  counters: Counter[];
  expiresAt: Date | null;
  jobId: string | null;
  /** A job is booked, so both sides can see each other's contact details. */
  booked: boolean;
  /** Payments that billing refunds because they booked no job. They can't book one if the offer is accepted again. */
  releasedPaymentIds?: string[];
}

/** Time for the provider to answer. */
const ANSWER_DAYS = 14;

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
  asked: QuoteParams,
  now: Date,
): QuoteDoc => ({
  _id: id,
  ...asked,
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
  expiresAt: later(now, ANSWER_DAYS * DAY_MS),
  jobId: null,
  booked: false,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** Statuses in which nothing is decided. */
export const OPEN: readonly QuoteStatus[] = ["requested", "offered", "countered"];

/** @throws IllegalQuoteStepError */
export function step(
  quote: QuoteDoc,
  status: QuoteStatus,
  changes: Partial<QuoteDoc>,
  now: Date,
): QuoteDoc {
  const legal = quoteStates.steps[quote.status];
  if (!legal.includes(status))
    throw new IllegalQuoteStepError(quote.status, status, legal);
  return revise(quote, now, { reason: null, ...changes, status });
}

export const offerOf = ({ offers }: Pick<QuoteDoc, "offers">): Offer | undefined =>
  offers.at(-1);

export const sideOf = (
  quote: Order & Pick<QuoteDoc, "providerUserId">,
  actor: Actor,
): Side | undefined =>
  quote.providerUserId === actor.userId
    ? "provider"
    : actsForCustomer(actor, quote)
      ? "customer"
      : undefined;

export const canSee = (quote: QuoteDoc, actor: Actor): boolean =>
  sideOf(quote, actor) !== undefined;

const viewOffer = viewOf(
  OfferSchema,
  (offer: Offer, currency: string, shown: (text: string) => string) => ({
    currency,
    lines: offer.lines.map((line) => ({ ...line, text: shown(line.text) })),
    message: offer.message === null ? null : shown(offer.message),
  }),
);
const viewCounter = viewOf(
  CounterSchema,
  ({ message }: Counter, shown: (text: string) => string) => ({
    message: message === null ? null : shown(message),
  }),
);

/** Hides contact details in the other side's texts until a job is booked. */
export const viewQuote = viewOf(QuoteSchema, (doc: QuoteDoc, actor: Actor) => {
  const side = sideOf(doc, actor);
  const shown = (by: Side) => (text: string) =>
    doc.booked || side === by ? text : maskContacts(text);
  const [ofCustomer, ofProvider] = [shown("customer"), shown("provider")];
  const reason = doc.reason === null ? null : maskContacts(doc.reason);
  return {
    forBuilding: doc.forBuilding === true,
    side: side ?? null,
    description: ofCustomer(doc.description),
    reason,
    reasonText: translateReason(reason, actor.locale),
    offers: doc.offers.map((offer) => viewOffer(offer, doc.currency, ofProvider)),
    counters: doc.counters.map((counter) => viewCounter(counter, ofCustomer)),
  };
});
