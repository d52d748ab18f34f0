/** Schemas of payments and refunds, for clients and other services. */
import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";
import { Amount, Currency, PayerId } from "../basics/schemas.ts";

export const SubjectTypeSchema = oneOf("booking", "quote", "invoice");
/** The booking, quote or invoice that a payment is for. */
export const SubjectSchema = Type.Object(
  { type: SubjectTypeSchema, id: Id },
  { description: "The booking, quote or invoice that the payment is for." },
);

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
/**
 * The kind of a dispute. In an `inquiry`, the payer's bank only asks about the payment. In a `chargeback`, it takes a
 * card payment back. A `bounce` is a direct debit that was returned unpaid.
 */
export const DisputeKindSchema = oneOf("inquiry", "chargeback", "bounce");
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
    description:
      "The refunded amount in minor units and including tax. Pending refunds count too.",
  }),
  returnedAmount: Type.Optional(
    Type.Integer({
      description:
        "The amount that the payer's bank has reclaimed through a bounced debit or a lost dispute, in minor units and including tax. The payer owes it again.",
    }),
  ),
  dispute: nullable(DisputeStatusSchema),
  failure: nullable(
    Type.Object(
      {
        code: FailureCodeSchema,
        reason: Type.String({ description: "A human-readable explanation." }),
      },
      { description: "Why the payment, or the last attempt to pay it, has failed." },
    ),
  ),
  expiresAt: nullable(described(Time, "The payment deadline.")),
  paidAt: nullable(Time),
});

/** A payment with the checkout URL or client secret needed to pay it. */
export const StartedPaymentSchema = Type.Object({
  ...PaymentSchema.properties,
  payUrl: nullable(
    Type.String({
      description:
        "The sandbox's checkout page, valid until the payment ends. Add `?return_url=` to have the payer sent back.",
    }),
  ),
  clientSecret: nullable(
    Type.String({ description: "The client secret for Stripe's payment form." }),
  ),
  provider: ProviderNameSchema,
  publishableKey: nullable(
    Type.String({
      description:
        "Stripe's publishable key. Pass it as the first argument of `Stripe()` in the browser.",
    }),
  ),
  connectedAccount: nullable(
    Type.String({
      description:
        "The id of the building's own Stripe account, if the payment goes there. Pass it to `Stripe()` as the option `stripeAccount`.",
    }),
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
  failure: nullable(
    Type.String({ description: "Why the payment provider could not send the refund." }),
  ),
  warning: Type.Optional(
    Type.String({
      description:
        "Set in the operators' routes if a dispute may give the payer the same money. Show it before somebody pays the refund by bank.",
    }),
  ),
});
