/**
 * Declares the events and actions for quotes. A quote is a customer's request to one provider, with the offers that
 * follow.
 */

import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  Id,
  line,
  nullable,
  Time,
  text,
} from "#shared/fields";
import { PhotoLinksSchema } from "#shared/files/file-links";
import {
  Actor,
  Amount,
  ForBuilding,
  timeSpanFields,
  UserIdOrNull,
  Version,
} from "../schemas.ts";
import { counterFields, offerFields, QuoteSchema, QuoteStatusSchema } from "./schemas.ts";

const Reason = text(1_000);
const OfferVersion = Type.Integer({
  minimum: 1,
  description: "Version of the offer, which must be the current one.",
});

/**
 * The fields that every quote event has. They include both the customer and the provider, so that either can be
 * notified.
 */
const quoteFields = {
  quoteId: Id,
  title: Type.String({ description: "Title of the listing." }),
  providerId: Id,
  providerUserId: UserIdOrNull,
  customerId: UserIdOrNull,
  forBuilding: ForBuilding,
  buildingId: Id,
};
const priceFields = { amount: Amount, currency: Type.String(), ...timeSpanFields };

export const quoteEvents = {
  "quote.requested": event(
    {
      ...quoteFields,
      requestId: Id,
      listingId: Id,
      ticketId: nullable(Id),
      description: Type.String({ description: "Without addresses and phone numbers." }),
      version: Version,
    },
    { personal: { of: "customerId", blank: { description: "" } } },
  ),
  "quote.offered": event({
    ...quoteFields,
    offerVersion: Type.Integer(),
    ...priceFields,
    expiresAt: Time,
    version: Version,
  }),
  "quote.countered": event({
    ...quoteFields,
    offerVersion: Type.Integer({
      description: "Version of the offer that it responds to.",
    }),
    amount: nullable(Amount),
    currency: Type.String(),
    version: Version,
  }),
  "quote.accepted": event({
    ...quoteFields,
    jobId: Id,
    offerVersion: Type.Integer(),
    ...priceFields,
    payBefore: described(Time, "The hours are reserved until then."),
    onAccount: Type.Optional(
      described(
        Type.Boolean(),
        "The job is booked at once, and no payment is asked for.",
      ),
    ),
    version: Version,
  }),
  /**
   * Published for the changes of status that have no event of their own, such as a declined, withdrawn or expired
   * quote.
   */
  "quote.status_changed": event(
    {
      ...quoteFields,
      from: QuoteStatusSchema,
      to: QuoteStatusSchema,
      reason: nullable(Type.String()),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "customerId", blank: { reason: null } } },
  ),
};

const requestParams = {
  requestId: Type.Optional(
    described(
      Id,
      "requestId of another quote for the same work. Accepting one quote closes the others.",
    ),
  ),
  ticketId: Type.Optional(
    described(
      Id,
      "For staff: the ticket that the provider is hired for. It follows the status of the job.",
    ),
  ),
};

export const quoteActions = {
  createQuote: action({
    summary:
      "Request a quote from a provider. Requests to up to 5 providers with the same requestId are about the same work",
    access: "user",
    params: {
      listingId: Id,
      description: text(5_000),
      buildingId: Type.Optional(
        described(
          Id,
          "Where the work takes place. Default: the caller's building in which the service is available.",
        ),
      ),
      forBuilding: Type.Optional(
        Type.Boolean({
          description:
            "For managers: the building asks, so their colleagues can go on with it. It always does for a ticket.",
        }),
      ),
      ...requestParams,
    },
    result: QuoteSchema,
    rest: creation("/quotes", "/quotes/{id}"),
  }),
  createDirectQuote: action({
    summary:
      "Request a quote without a listing, from somebody who has the role provider in the building. The first request gives them a profile and admits it",
    access: "manager",
    params: {
      id: Id,
      userId: described(Id, "The provider's account, from the building's staff."),
      title: line(140),
      description: text(5_000),
      ...requestParams,
    },
    result: QuoteSchema,
    rest: creation("/buildings/{id}/quotes", "/quotes/{id}"),
  }),
  listQuotePhotos: action({
    summary: "List the photos of a quote's ticket, for as long as the quote is open",
    access: "user",
    params: byId,
    result: PhotoLinksSchema,
    rest: { method: "GET", path: "/quotes/{id}/photos" },
  }),
  listQuotes: action({
    summary:
      "List the quotes that the caller has requested or received, and those of the buildings that they manage",
    access: "user",
    params: {
      status: Type.Optional(QuoteStatusSchema),
      open: Type.Optional(
        Type.Boolean({
          description:
            "true: only those that are requested, offered or countered. false: the others.",
        }),
      ),
      requestId: Type.Optional(Id),
      ticketId: Type.Optional(Id),
      ...pagingParams,
    },
    result: pageOf(QuoteSchema),
    rest: { method: "GET", path: "/quotes" },
  }),
  getQuote: action({
    summary: "Show a quote with its offers",
    access: "user",
    params: byId,
    result: QuoteSchema,
    rest: { method: "GET", path: "/quotes/{id}" },
  }),
  makeOffer: action({
    summary: "Make an offer; it replaces the provider's previous one",
    access: "user",
    params: { id: Id, ...offerFields },
    result: QuoteSchema,
    rest: command("/quotes/{id}/offers"),
  }),
  counterQuote: action({
    summary:
      "Propose other terms. The offer stays valid, and the provider can make another one",
    access: "user",
    params: { id: Id, ...counterFields },
    result: QuoteSchema,
    rest: command("/quotes/{id}/counter"),
  }),
  acceptQuote: action({
    summary:
      "Accept the current offer by its version. The hours are reserved until it is paid",
    access: "user",
    params: {
      id: Id,
      offerVersion: OfferVersion,
      from: Type.Optional(
        described(Time, "Start of the work, if the offer leaves a choice."),
      ),
      onAccount: Type.Optional(
        described(
          Type.Boolean(),
          "For managers: the building orders the job. It is booked at once, without a payment and without commission.",
        ),
      ),
    },
    result: QuoteSchema,
    rest: command("/quotes/{id}/accept"),
  }),
  declineQuote: action({
    summary: "Decline an offer or a request",
    access: "user",
    params: { id: Id, reason: Type.Optional(Reason) },
    result: QuoteSchema,
    rest: command("/quotes/{id}/decline"),
  }),
  withdrawQuote: action({
    summary: "Withdraw the caller's request or offer",
    access: "user",
    params: { id: Id, reason: Type.Optional(Reason) },
    result: QuoteSchema,
    rest: command("/quotes/{id}/withdraw"),
  }),
};
