/** The events, schemas and actions that online payments add to billing's contract. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  command,
  creation,
  described,
  Id,
  nullable,
  Time,
  text,
} from "#shared/fields";
import { MAX_AMOUNT } from "../basics/money.ts";
import { Amount, Currency, PayerId } from "../basics/schemas.ts";
import {
  DisputeKindSchema,
  DisputeStatusSchema,
  FailureCodeSchema,
  PaymentSchema,
  PaymentStatusSchema,
  ProviderNameSchema,
  RefundReasonSchema,
  RefundSchema,
  StartedPaymentSchema,
  SubjectSchema,
} from "./schemas.ts";
import { disputeStates, paymentStates, refundStates } from "./states.ts";

const paymentFields = {
  paymentId: Id,
  subject: SubjectSchema,
  payerId: PayerId,
  buildingId: Id,
  amount: Amount,
  currency: Currency,
};

export const paymentEvents = {
  "payment.initiated": event({
    ...paymentFields,
    expiresAt: Type.Union([Time, Type.Null()], {
      description: "The payment deadline, or null if the payment does not expire.",
    }),
  }),
  "payment.succeeded": event({ ...paymentFields, paidAt: Time }),
  "payment.failed": event({
    ...paymentFields,
    code: FailureCodeSchema,
    reason: Type.String({ description: "A human-readable explanation." }),
    wasProcessing: Type.Optional(
      Type.Boolean({
        description:
          "True if the payment failed while it was `processing`, as a direct debit can.",
      }),
    ),
    expiresAt: Type.Optional(
      described(Time, "The payment deadline. Absent if the payment had none."),
    ),
  }),
  "payment.disputed": event(
    {
      ...paymentFields,
      status: DisputeStatusSchema,
      kind: Type.Optional(DisputeKindSchema),
    },
    {},
  ),
  /**
   * The payer's bank has taken `amount` back, because a direct debit bounced or a dispute was lost. The payer owes that
   * amount again.
   */
  "payment.returned": event({ ...paymentFields, kind: DisputeKindSchema }),
  /** The bank has reversed a lost dispute in the building's favour, so `amount` counts as paid again. */
  "payment.reinstated": event(paymentFields),
  /**
   * A payment provider has sent a webhook. Only billing handles this event, by fetching the current state of the
   * payment or account from the provider.
   */
  "webhook.received": event({
    webhookId: Type.String(),
    provider: ProviderNameSchema,
    type: Type.String({ description: "The provider's event type." }),
    paymentId: nullable(Id),
    ref: nullable(Type.String({ description: "The provider's id for the payment." })),
    account: Type.Optional(
      Type.String({ description: "The provider's id for the connected account." }),
    ),
    createdAt: described(Time, "When the event was created, by the provider's clock."),
  }),
  "refund.issued": event({
    ...paymentFields,
    refundId: Id,
    reason: RefundReasonSchema,
    isPromised: Type.Optional(
      Type.Boolean({
        description:
          "True if the event that ended the booking or job has already announced this refund.",
      }),
    ),
    isByBank: Type.Optional(
      Type.Boolean({
        description: "True if the refund had failed, and was paid by bank transfer.",
      }),
    ),
  }),
  /** A refund of `amount` has not reached the payer. Each failed attempt is reported. */
  "refund.failed": event({ ...paymentFields, refundId: Id }),
};

export const paymentSchemas = {
  Payment: PaymentSchema,
  BegunPayment: StartedPaymentSchema,
  Refund: RefundSchema,
};

export const paymentStateMachines = {
  "a payment": paymentStates,
  "a refund": refundStates,
  "a dispute": disputeStates,
};

export const paymentConsumes = [
  "booking.created",
  "booking.status_changed",
  "booking.cancelled",
  "booking.refund_due",
  "webhook.received",
] as const;

const webhookAction = (provider: string, header: string) =>
  action({
    summary: `Receive a webhook from the payment provider (${provider})`,
    access: "public",
    params: {
      body: Type.String({ description: "The raw body, exactly as it was signed." }),
      signature: Type.Optional(Type.String({ maxLength: 2_000 })),
    },
    result: Type.Object({ received: Type.Boolean() }),
    rest: {
      method: "POST",
      path: `/webhooks/${provider}`,
      headers: { signature: header },
      urgent: true,
      textBody: { types: ["application/json"], field: "body", maxBytes: 256 * 1024 },
    },
  });

export const paymentActions = {
  listPayments: action({
    summary: "List the caller's payments; managers also see those of their buildings",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      subjectId: Type.Optional(Id),
      status: Type.Optional(PaymentStatusSchema),
      ...pagingParams,
    },
    result: pageOf(PaymentSchema),
    rest: { method: "GET", path: "/payments" },
  }),
  getPayment: action({
    summary: "Show a payment",
    access: "user",
    params: byId,
    result: PaymentSchema,
    rest: { method: "GET", path: "/payments/{id}" },
  }),
  confirmPayment: action({
    summary:
      "Start to pay a payment. The response says where to pay; card details go only to the payment provider",
    access: "user",
    params: byId,
    result: StartedPaymentSchema,
    rest: { ...command("/payments/{id}/confirm"), sealed: true },
  }),
  createRefund: action({
    summary: "Refund all or part of a payment's remaining amount",
    access: "manager",
    params: {
      id: Id,
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: MAX_AMOUNT,
          description:
            "The amount to refund, in minor units and including tax. Default: everything that can still be refunded.",
        }),
      ),
      reason: RefundReasonSchema,
      note: Type.Optional(text(500)),
      resend: Type.Optional(
        Type.Boolean({
          description:
            "Needed if a refund of the payment has failed. `true` sends the failed refunds again, up to `amount` and with their own reasons. `false` makes a new refund in addition.",
        }),
      ),
      reopenInvoice: Type.Optional(
        Type.Boolean({
          description:
            "Confirms a refund with the reason `duplicate`, although no second payment is recorded. The invoice is then owed again.",
        }),
      ),
    },
    result: RefundSchema,
    rest: creation("/payments/{id}/refunds", "/payments/{paymentId}/refunds"),
  }),
  previewRefund: action({
    summary:
      "Show how much of a payment is already due to be refunded, and what a further refund would do to the payer's invoices",
    access: "manager",
    params: {
      ...byId,
      amount: Type.Optional(
        Type.Integer({
          minimum: 1,
          maximum: Number.MAX_SAFE_INTEGER,
          description:
            "The amount of the refund whose `effect` you want, in minor units and including tax.",
        }),
      ),
      reason: Type.Optional(RefundReasonSchema),
    },
    result: Type.Object({
      credit: Type.Optional(
        Type.Integer({
          description:
            "The credit on the payer's account if there is any, in minor units and including tax.",
        }),
      ),
      effect: Type.Optional(
        Type.Object({
          creditNote: Type.Integer({
            description:
              "The total of the credit note that the refund would issue, in minor units and including tax. It is 0 if there would be none.",
          }),
          reopened: Type.Array(
            Type.Object({
              id: Id,
              number: nullable(Type.String()),
              rest: Type.Integer({
                description:
                  "What would be left to pay, in minor units and including tax.",
              }),
            }),
            {
              description:
                "The invoices of which more would be unpaid. A debt without an invoice, such as an opening balance, has no `number`.",
            },
          ),
        }),
      ),
      promised: Type.Integer({
        description:
          "The amount that a cancellation has promised and for which billing has not created a refund yet, in minor units and including tax.",
      }),
      underWay: Type.Integer({
        description:
          "The sum of the refunds that are pending or have failed, in minor units and including tax.",
      }),
      paidOut: Type.Optional(
        Type.Integer({
          description:
            "Present if the job's service provider has been paid. They would owe the building this much more if the rest of the payment were refunded.",
        }),
      ),
      overpaid: Type.Optional(
        Type.Integer({
          description:
            "What the job's service provider must pay back because of earlier refunds.",
        }),
      ),
    }),
    rest: { method: "GET", path: "/payments/{id}/refund-preview" },
  }),
  listRefunds: action({
    summary: "List the refunds of a payment, including pending ones",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(RefundSchema),
    rest: { method: "GET", path: "/payments/{id}/refunds" },
  }),
  listFailedRefunds: action({
    summary:
      "List the caller's refunds that have failed; managers also see those of their buildings",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      subjectId: Type.Optional(Id),
      payerId: Type.Optional(Id),
      ...pagingParams,
    },
    result: pageOf(RefundSchema),
    rest: { method: "GET", path: "/failed-refunds" },
  }),
  receiveStripeWebhook: webhookAction("stripe", "stripe-signature"),
  receiveSandboxWebhook: webhookAction("sandbox", "sandbox-signature"),
};
