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
  description:
    "The version of the offer to accept. It must be the version of the latest offer.",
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
      description: Type.String({
        description:
          "The customer's description of the work. E-mail addresses and phone numbers in it are masked.",
      }),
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
      description: "The version of the offer that the counter-offer responds to.",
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
    payBefore: described(
      Time,
      "The deadline for paying. The provider's hours are reserved until this time.",
    ),
    onAccount: Type.Optional(
      described(
        Type.Boolean(),
        "True if the building has ordered the job on account, so the job is booked at once and no payment is requested.",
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
      reasonById: Type.Optional(
        Type.String({
          description:
            "Who has given the reason, if it was copied from the cancellation of the quote's unpaid job.",
        }),
      ),
      actorId: Actor,
      version: Version,
    },
    {
      personal: {
        of: "customerId",
        alsoOf: ["actorId", "reasonById"],
        blank: { reason: null },
      },
    },
  ),
};

const requestParams = {
  requestId: Type.Optional(
    described(
      Id,
      "To ask several providers for the same work, send the `requestId` of the first quote. Accepting one of these quotes closes the others.",
    ),
  ),
  ticketId: Type.Optional(
    described(
      Id,
      "The ticket that the provider is hired for. Only staff can set it. The ticket's status then follows the job's status.",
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
            "If true, the building is the customer, so all its managers can continue with the quote. Only managers can set it. A quote for a ticket is always for the building.",
        }),
      ),
      ...requestParams,
    },
    result: QuoteSchema,
    rest: creation("/quotes", "/quotes/{id}"),
  }),
  createDirectQuote: action({
    summary:
      "Request a quote without a listing, from somebody who has the role `provider` in the building. The first request creates their provider profile and admits them to the building",
    access: "manager",
    params: {
      id: Id,
      userId: described(
        Id,
        "The user id of the tradesperson, who must have the role `provider` in the building.",
      ),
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
            "If true, lists only quotes that are requested, offered or countered. If false, lists only the other quotes.",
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
          "If true, the building orders the job and pays the provider's invoice later. The job is booked at once, without commission. Only managers can set it.",
        ),
      ),
    },
    result: QuoteSchema,
    rest: command("/quotes/{id}/accept"),
  }),
  declineQuote: action({
    summary: "Decline an offer or a request",
    access: "user",
    worksWhenRetired: true,
    params: { id: Id, reason: Type.Optional(Reason) },
    result: QuoteSchema,
    rest: command("/quotes/{id}/decline"),
  }),
  withdrawQuote: action({
    summary: "Withdraw the caller's request or offer",
    access: "user",
    worksWhenRetired: true,
    params: { id: Id, reason: Type.Optional(Reason) },
    result: QuoteSchema,
    rest: command("/quotes/{id}/withdraw"),
  }),
};
