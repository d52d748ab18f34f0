/** Schemas of payments and refunds, for clients and other services. */
import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";

export const SubjectTypeSchema = oneOf("booking", "quote", "invoice");
/** What is paid for. */
export const SubjectSchema = Type.Object(
  { type: SubjectTypeSchema, id: Id },
  { description: "What is paid for." },
);
export const Amount = Type.Integer({ description: "Minor units of the currency." });
export const Currency = Type.String({ description: "ISO 4217." });
export const PayerId = nullable(described(Id, "null: a former resident."));

export const PaymentStatusSchema = oneOf(
  "initiated",
  "requires_action",
  "processing",
  "succeeded",
  "failed",
  "cancelled",
);
export const RefundStatusSchema = oneOf("pending", "succeeded", "failed");
export const DisputeStatusSchema = oneOf("opened", "won", "lost");
export const RefundReasonSchema = oneOf(
  "cancellation",
  "duplicate",
  "error",
  "goodwill",
  "dispute",
);
export const FailureCodeSchema = oneOf("declined", "expired", "cancelled");
export const ProviderNameSchema = oneOf("stripe", "sandbox");

export const PaymentSchema = Type.Object({
  ...resource,
  subject: SubjectSchema,
  payerId: PayerId,
  buildingId: Id,
  amount: Amount,
  currency: Currency,
  status: PaymentStatusSchema,
  refundedAmount: Type.Integer({
    description: "The refunded amount in minor units, including pending refunds.",
  }),
  dispute: nullable(DisputeStatusSchema),
  failure: nullable(
    Type.Object(
      {
        code: FailureCodeSchema,
        reason: Type.String({ description: "A human-readable explanation." }),
      },
      { description: "Why the last attempt, or the payment, has failed." },
    ),
  ),
  expiresAt: nullable(described(Time, "The payment deadline.")),
  paidAt: nullable(Time),
});

/** A payment with the checkout URL or client secret needed to pay it. */
export const BegunPaymentSchema = Type.Object({
  ...PaymentSchema.properties,
  payUrl: nullable(
    Type.String({
      description: "The provider's checkout page, valid until the payment ends.",
    }),
  ),
  clientSecret: nullable(
    Type.String({ description: "The client secret for Stripe's payment form." }),
  ),
});

export const RefundSchema = Type.Object({
  ...resource,
  paymentId: Id,
  amount: Amount,
  currency: Currency,
  status: RefundStatusSchema,
  reason: RefundReasonSchema,
  note: nullable(Type.String()),
  failure: nullable(Type.String({ description: "Why the provider has not sent it." })),
});
