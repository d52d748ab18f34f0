/** The operators' part of billing's contract: observers may read, and administrators may intervene. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { command, described, Id, nullable, oneOf, Time, text } from "#shared/fields";
import { AccountBalanceSchema } from "../../books/ledger/schemas.ts";
import { Amount, Currency } from "../../documents/basics/schemas.ts";
import {
  PaymentSchema,
  PaymentStatusSchema,
  ProviderNameSchema,
  RefundSchema,
  RefundStatusSchema,
  SubjectSchema,
} from "../../documents/card-payments/schemas.ts";

export const opsConsumes = ["saga.resumed", "saga.compensated"] as const;

const admin = { access: "admin" } as const;
const observer = { access: "observer" } as const;
const BASE_PATH = "/ops/billing";

const Reason = text(500);
/** The parameters of an operator's action that needs a reason. The reason is stored in the building's audit log. */
const withReason = { id: Id, reason: Reason };
const withOptionalReason = { id: Id, reason: Type.Optional(Reason) };

const Outcome = oneOf("refunded", "kept");

const optionalDay = (description: string) =>
  Type.Optional(Type.String({ format: "date", description }));
const dayFilters = {
  from: optionalDay("Lists only what was created on or after this day (UTC)."),
  to: optionalDay("Lists only what was created on or before this day (UTC)."),
  ...pagingParams,
};
const buildingFilters = { buildingId: Type.Optional(Id), ...dayFilters };
const paymentFilters = { status: Type.Optional(PaymentStatusSchema), ...buildingFilters };

export const opsEvents = {
  /**
   * An operator has manually acted on a payment or refund, for example by cancelling the payment. `step` says what was
   * done. The event is recorded in the building's audit log.
   */
  "intervention.made": event({
    step: oneOf(
      "payment_looked_at",
      "payment_cancelled",
      "refund_sent_again",
      "refund_paid_otherwise",
    ),
    outcome: Type.Optional(
      described(
        Outcome,
        "Set if the operator has resolved a stuck payment: whether its money was refunded, or was paid in another way (`kept`). `step` is then `payment_looked_at`.",
      ),
    ),
    subject: SubjectSchema,
    buildingId: Id,
    paymentId: Id,
    refundId: nullable(Id),
    reason: nullable(Type.String()),
    actorId: Type.String({
      description: "A user id, or `operator:` followed by an operating system account.",
    }),
  }),
};

export const opsActions = {
  billingState: action({
    ...observer,
    summary:
      "Show the state of billing: payments by status, stuck payments, failed refunds, webhooks, and whether the ledger balances",
    params: {},
    result: Type.Object({
      payments: Type.Array(
        Type.Object({ status: PaymentStatusSchema, count: Type.Integer() }),
        {
          description: "The number of payments created in the last 24 hours, by status.",
        },
      ),
      stuck: Type.Integer({
        description:
          "The number of stuck payments: those that should have ended by now, and those for which the payer got neither a booking or job nor a refund.",
      }),
      failedRefunds: Type.Integer(),
      webhooks: Type.Array(
        Type.Object({ status: Type.String(), count: Type.Integer() }),
        {
          description:
            "The number of webhooks in the last 24 hours by status, and the number of today's rejected webhooks by reason.",
        },
      ),
      imbalance: Type.Array(Type.Object({ currency: Currency, amount: Amount }), {
        description:
          "The currencies whose ledger accounts do not add up to 0. The list should always be empty.",
      }),
    }),
    rest: { method: "GET", path: `${BASE_PATH}/state` },
  }),
  trialBalance: action({
    ...observer,
    summary: "Show the trial balance of one building or of all buildings, up to a date",
    params: {
      buildingId: Type.Optional(Id),
      date: Type.Optional(
        Type.String({ format: "date", description: "The last day to include (UTC)." }),
      ),
    },
    result: Type.Object({
      lines: Type.Array(AccountBalanceSchema),
      balanced: Type.Boolean({
        description: "Whether the balances add up to 0 in each currency.",
      }),
    }),
    rest: { method: "GET", path: `${BASE_PATH}/trial-balance` },
  }),
  rebuildBalances: action({
    ...admin,
    summary:
      "Recompute balances from all postings, and report and correct any differences",
    params: {},
    result: Type.Object({
      postings: Type.Integer(),
      corrected: Type.Array(
        Type.Object({
          ...AccountBalanceSchema.properties,
          buildingId: Id,
          was: Type.Integer(),
        }),
      ),
    }),
    rest: command(`${BASE_PATH}/trial-balance/rebuild`),
  }),
  reconcile: action({
    ...observer,
    summary:
      "Reconcile payments with their provider, newest first; returns only those that differ",
    params: paymentFilters,
    result: Type.Object({
      checked: Type.Integer(),
      items: Type.Array(
        Type.Object({
          paymentId: Id,
          provider: ProviderNameSchema,
          ref: Type.String(),
          differences: Type.Array(
            Type.Object({
              field: Type.String(),
              ours: Type.String(),
              theirs: Type.String(),
            }),
          ),
        }),
      ),
      nextCursor: nullable(Type.String()),
    }),
    rest: { method: "GET", path: `${BASE_PATH}/reconciliation` },
  }),
  listStuckPayments: action({
    ...observer,
    summary:
      "List the stuck payments, each with the reason. They should have ended by now, or the payer got neither a booking or job nor a refund",
    params: paymentFilters,
    result: pageOf(
      Type.Object({
        payment: PaymentSchema,
        reason: Type.String(),
        nextLookAt: nullable(
          described(
            Time,
            "When billing next asks the payment provider for the payment's status.",
          ),
        ),
      }),
    ),
    rest: { method: "GET", path: `${BASE_PATH}/stuck-payments` },
  }),
  lookAtPayment: action({
    ...admin,
    summary: "Refresh a payment's status from its provider",
    params: withOptionalReason,
    result: PaymentSchema,
    rest: command(`${BASE_PATH}/payments/{id}/look`),
  }),
  cancelPayment: action({
    ...admin,
    summary: "Cancel a pending payment at its provider, unless it has been paid by then",
    params: withReason,
    result: PaymentSchema,
    rest: command(`${BASE_PATH}/payments/{id}/cancel`),
  }),
  resolvePayment: action({
    ...admin,
    summary:
      "Refund what a stuck successful payment owes its payer, or record that the payer or the provider was paid in another way",
    params: { ...withReason, outcome: Outcome },
    result: PaymentSchema,
    rest: command(`${BASE_PATH}/payments/{id}/resolve`),
  }),
  listAllRefunds: action({
    ...observer,
    summary: "List the refunds of all payments, for example those that have failed",
    params: { status: Type.Optional(RefundStatusSchema), ...buildingFilters },
    result: pageOf(RefundSchema),
    rest: { method: "GET", path: `${BASE_PATH}/refunds` },
  }),
  retryRefund: action({
    ...admin,
    summary: "Retry a failed refund",
    params: withOptionalReason,
    result: RefundSchema,
    rest: command(`${BASE_PATH}/refunds/{id}/retry`),
  }),
  settleRefund: action({
    ...admin,
    summary: "Record that a failed refund was paid from the building's bank account",
    params: withReason,
    result: RefundSchema,
    rest: command(`${BASE_PATH}/refunds/{id}/settle`),
  }),
  listWebhooks: action({
    ...observer,
    summary:
      "List the webhooks received from payment providers with their status, newest first",
    params: {
      status: Type.Optional(oneOf("received", "handled", "ignored")),
      ...dayFilters,
    },
    result: pageOf(
      Type.Object({
        id: Id,
        provider: ProviderNameSchema,
        type: Type.String(),
        status: Type.String(),
        paymentId: nullable(Id),
        createdAt: Time,
        receivedAt: Time,
      }),
    ),
    rest: { method: "GET", path: `${BASE_PATH}/webhooks` },
  }),
};
