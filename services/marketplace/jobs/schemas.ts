/** Schemas for marketplace jobs, which are the work that customers have ordered. */

import Type from "typebox";
import {
  described,
  Id,
  nullable,
  oneOf,
  ReasonText,
  resource,
  Time,
} from "#shared/fields";
import { OfferSchema } from "../quotes/schemas.ts";
import {
  Amount,
  orderFields,
  PolicySchema,
  timeSpanFields,
  UserIdOrNull,
} from "../schemas.ts";

export const JobStatusSchema = oneOf(
  "payment_pending",
  "booked",
  "in_progress",
  "delivered",
  "changes_requested",
  "completed",
  "disputed",
  "cancelled",
);

export const ContactSchema = Type.Object(
  {
    name: Type.String(),
    email: nullable(Type.String()),
    phone: nullable(Type.String()),
    unitName: Type.Optional(
      Type.String({
        description: "For the provider: the home of a resident who has ordered the work.",
      }),
    ),
  },
  { description: "Contact details of the other side." },
);

export const JobSchema = Type.Object({
  ...resource,
  quoteId: Id,
  offerVersion: Type.Integer(),
  listingId: Id,
  title: Type.String(),
  providerId: Id,
  providerName: Type.String(),
  customerId: UserIdOrNull,
  ...orderFields,
  buildingId: Id,
  ticketId: nullable(Id),
  ...timeSpanFields,
  status: JobStatusSchema,
  reason: nullable(
    Type.String({ description: "Reason given for the last change of status." }),
  ),
  reasonText: ReasonText,
  amount: Amount,
  currency: Type.String(),
  commission: Type.Integer({
    description: "The platform's part of the amount, in minor units.",
  }),
  cancellation: PolicySchema,
  refundAmount: nullable(
    Type.Integer({ description: "Minor units. Set once the job is cancelled." }),
  ),
  refundedAmount: Type.Integer({
    description: "Minor units refunded so far.",
  }),
  chargeback: nullable(
    described(
      oneOf("opened", "won", "lost"),
      "The customer's bank disputes the payment. Nothing is paid out until that is decided.",
    ),
  ),
  paymentId: nullable(described(Id, "The payment for the job.")),
  onAccount: Type.Boolean({
    description:
      "The building has ordered it without a payment. `refundAmount` is then the part that it does not owe.",
  }),
  payBefore: nullable(described(Time, "The hours are reserved until then.")),
  nextStepAt: nullable(
    described(Time, "The next step happens automatically at this time."),
  ),
  completedAt: nullable(Time),
  proposal: nullable(
    Type.Object(
      { ...timeSpanFields, by: oneOf("customer", "provider") },
      {
        description:
          "Another time that one side has proposed. The other accepts it by sending the same hours to `POST /jobs/{id}/move`.",
      },
    ),
  ),
  canDecide: Type.Boolean({
    description: "The job is disputed, and the caller may decide.",
  }),
  contact: nullable(ContactSchema),
});

export const ReceiptSchema = Type.Object({
  ...timeSpanFields,
  lines: OfferSchema.properties.lines,
  seller: Type.Object({
    providerId: Id,
    userId: UserIdOrNull,
    name: Type.String(),
    address: Type.String(),
    country: nullable(Type.String()),
    taxId: nullable(Type.String()),
  }),
  isCancelled: Type.Boolean(),
  isForHouse: Type.Boolean({
    description: "Staff have ordered it for a ticket: the building is the customer.",
  }),
});

export const CancellationSchema = Type.Object({
  refundPercent: Type.Integer(),
  refundAmount: Type.Integer({ description: "Minor units. 0 if nothing was paid." }),
  currency: Type.String(),
  until: nullable(described(Time, "The refund decreases after this time.")),
});
