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
  to: describedTime("End of the work at the latest. A multiple of 15 minutes."),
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
      "The offer can be accepted until then. Default: 7 days, but no later than the start of the work.",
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
  version: Type.Integer({ description: "Counted from 1; used to accept the offer." }),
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
    description: "Version of the offer that it responds to.",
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
    description: "Title of the listing, or of a request without one.",
  }),
  providerId: Id,
  providerName: Type.String(),
  customerId: UserIdOrNull,
  ...orderFields,
  buildingId: Id,
  ticketId: nullable(Id),
  description: Type.String({
    description:
      "Addresses and phone numbers in texts are hidden from the other side until a job is booked.",
  }),
  currency: Type.String(),
  status: QuoteStatusSchema,
  reason: nullable(
    Type.String({ description: "Reason given for the last change of status." }),
  ),
  reasonText: ReasonText,
  offers: Type.Array(OfferSchema, { description: "Only the latest offer is valid." }),
  counters: Type.Array(CounterSchema),
  cancellation: PolicySchema,
  expiresAt: nullable(described(Time, "The quote expires at this time.")),
  jobId: nullable(described(Id, "The job that resulted from the quote.")),
});
