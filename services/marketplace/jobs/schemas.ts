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
        description:
          "The name of the unit in which the customer lives. It is given only for a resident's private order.",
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
    description:
      "The commission that the building keeps from the gross amount, in minor units.",
  }),
  cancellation: PolicySchema,
  refundAmount: nullable(
    Type.Integer({
      description:
        "The amount to refund, in minor units and including tax. It is set when the job is cancelled, or its dispute is decided in part.",
    }),
  ),
  refundedAmount: Type.Integer({
    description:
      "The total that has been refunded so far, in minor units and including tax.",
  }),
  chargeback: nullable(
    described(
      oneOf("opened", "won", "lost"),
      "The state of the chargeback, if the customer's bank has disputed the payment. The provider is not paid until that dispute is decided.",
    ),
  ),
  paymentId: nullable(Id),
  onAccount: Type.Boolean({
    description:
      "Whether the building has ordered the job without paying in advance. For such a job, `refundAmount` is the part of the price that the building does not owe.",
  }),
  payBefore: nullable(
    described(
      Time,
      "The deadline for paying. The provider's hours are reserved until this time.",
    ),
  ),
  nextStepAt: nullable(
    described(
      Time,
      "The time at which the job's status changes automatically, unless somebody changes it earlier.",
    ),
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
  dispute: Type.Optional(
    Type.Object(
      {
        complaint: nullable(Type.String({ description: "Why the job was disputed." })),
        answer: nullable(Type.String({ description: "The provider's side." })),
      },
      { description: "Present if the job is or was disputed. The decision is final." },
    ),
  ),
  complainant: Type.Optional(
    described(
      ContactSchema,
      "The customer's side of a dispute. Only `GET /jobs/{id}` returns it, to managers who may decide.",
    ),
  ),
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
    description:
      "Whether staff have ordered the job for a ticket, so that the building is the customer.",
  }),
});

export const CancellationSchema = Type.Object({
  refundPercent: Type.Integer(),
  refundAmount: Type.Integer({
    description:
      "The refund in minor units and including tax. It is 0 if nothing was paid.",
  }),
  currency: Type.String(),
  until: nullable(described(Time, "The refund decreases after this time.")),
});
