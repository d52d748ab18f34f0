/** Schemas for quotes, and for the offers and counter-offers within a quote. */

import Type from "typebox";
import {
  closed,
  described,
  Id,
  line,
  nullable,
  oneOf,
  ReasonText,
  resource,
  Time,
  text,
} from "#shared/fields";
import {
  Amount,
  BasisPoints,
  orderFields,
  PolicySchema,
  Price,
  timeSpanFields,
  UserIdOrNull,
} from "../schemas.ts";

export type Side = "customer" | "provider";

export const QuoteStatusSchema = oneOf(
  "requested",
  "offered",
  "countered",
  "accepted",
  "closed",
  "declined",
  "withdrawn",
  "expired",
);

export const LineSchema = Type.Object(
  {
    text: line(200),
    amount: Price,
    taxRate: Type.Optional(
      BasisPoints(
        5_000,
        "Rate of the tax included in the amount, in basis points: 1900 is 19 %. Default: no tax.",
      ),
    ),
  },
  closed,
);

const describedTime = (description: string) => described(Time, description);

export const offerFields = {
  lines: Type.Array(LineSchema, {
    minItems: 1,
    maxItems: 50,
    description: "The price, line by line.",
  }),
  currency: Type.Optional(
    Type.String({ minLength: 3, maxLength: 3, format: "currency", examples: ["EUR"] }),
  ),
  from: describedTime(
    "Start of the work, or the earliest start if `minutes` is set. A multiple of 15 minutes.",
  ),
  to: describedTime(
    "The latest time at which the work ends. It must be a multiple of 15 minutes.",
  ),
  minutes: Type.Optional(
    Type.Integer({
      minimum: 15,
      maximum: 20_160,
      multipleOf: 15,
      description:
        "Duration of the work, if the customer may choose the start between `from` and `to`.",
    }),
  ),
  message: Type.Optional(text(2_000)),
  expiresAt: Type.Optional(
    describedTime(
      "The time until which the offer can be accepted. The default is in 7 days, or the start of the work if that is sooner.",
    ),
  ),
};

/** The parameters of a counter-offer, with which the customer proposes another price or time. */
export const counterFields = {
  amount: Type.Optional(Price),
  from: Type.Optional(describedTime("The proposed start.")),
  to: Type.Optional(describedTime("The proposed end.")),
  message: Type.Optional(text(2_000)),
};

export const OfferSchema = Type.Object({
  version: Type.Integer({
    description:
      "The offer's number within the quote, starting at 1. Send it as `offerVersion` to accept the offer.",
  }),
  lines: Type.Array(
    Type.Object({ text: Type.String(), amount: Amount, taxRate: Type.Integer() }),
  ),
  amount: Amount,
  currency: Type.String(),
  ...timeSpanFields,
  minutes: nullable(Type.Integer()),
  message: nullable(Type.String()),
  expiresAt: Time,
  createdAt: Time,
});

export const CounterSchema = Type.Object({
  offerVersion: Type.Integer({
    description: "The version of the offer that the counter-offer responds to.",
  }),
  amount: nullable(Amount),
  from: nullable(Time),
  to: nullable(Time),
  message: nullable(Type.String()),
  createdAt: Time,
});

export const QuoteSchema = Type.Object({
  ...resource,
  requestId: described(
    Id,
    "Quotes from several providers for the same work share this id.",
  ),
  listingId: Id,
  title: Type.String({
    description:
      "The title of the listing. For a request without a listing, it is the title that the manager has entered.",
  }),
  providerId: Id,
  providerName: Type.String(),
  customerId: UserIdOrNull,
  ...orderFields,
  buildingId: Id,
  ticketId: nullable(Id),
  description: Type.String({
    description:
      "The customer's description of the work. Until a job is booked, e-mail addresses and phone numbers in the quote's texts are hidden from the other side.",
  }),
  currency: Type.String(),
  status: QuoteStatusSchema,
  reason: nullable(
    Type.String({ description: "Reason given for the last change of status." }),
  ),
  reasonText: ReasonText,
  offers: Type.Array(OfferSchema, {
    description:
      "All offers that the provider has made, oldest first. Only the latest offer can be accepted.",
  }),
  counters: Type.Array(CounterSchema),
  cancellation: PolicySchema,
  expiresAt: nullable(Time),
  jobId: nullable(described(Id, "The job that resulted from the quote.")),
});
