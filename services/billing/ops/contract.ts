/** The operators' part of billing's contract: observers may read, and administrators may intervene. */
import Type from "typebox";
import { action, event } from "../../../mixins/kit/contracts.ts";
import {
  command,
  described,
  Id,
  nullable,
  oneOf,
  Time,
  text,
} from "../../../mixins/kit/fields.ts";
import { pageOf, pagingParams } from "../../../mixins/kit/paging.ts";
import { AccountBalanceSchema } from "../books/schemas.ts";
import {
  Amount,
  Currency,
  PaymentSchema,
  PaymentStatusSchema,
  ProviderNameSchema,
  RefundSchema,
  RefundStatusSchema,
  SubjectSchema,
} from "../payments/schemas.ts";

export const opsConsumes = ["saga.resumed", "saga.compensated"] as const;

const admin = { access: "admin" } as const;
const observer = { access: "observer" } as const;
const OPS = "/ops/billing";

const Reason = text(500);
/** The reason is recorded with the intervention in the building's audit log. */
const withReason = { id: Id, reason: Reason };
const mayHaveReason = { id: Id, reason: Type.Optional(Reason) };

export const opsEvents = {
  /** An operator has stepped in. */
  "intervention.made": event({
    step: oneOf(
      "payment_looked_at",
      "payment_cancelled",
      "refund_sent_again",
      "refund_paid_otherwise",
    ),
    subject: SubjectSchema,
    buildingId: Id,
    paymentId: Id,
    refundId: nullable(Id),
    reason: nullable(Type.String()),
    actorId: Type.String({
      description: "A user, or `operator:` and an account of the machine.",
    }),
  }),
};

export const opsActions = {
  billingState: action({
    ...observer,
    summary:
      "The money at a glance: payments by state, what is stuck or has failed, webhooks, and whether the books balance",
    params: {},
    result: Type.Object({
      payments: Type.Array(
        Type.Object({ status: PaymentStatusSchema, count: Type.Integer() }),
        { description: "Created in the last 24 hours." },
      ),
      stuck: Type.Integer({ description: "Payments that should have ended by now." }),
      failedRefunds: Type.Integer(),
      webhooks: Type.Array(
        Type.Object({ status: Type.String(), count: Type.Integer() }),
        {
          description: "By status, in the last 24 hours; today's refused ones by reason.",
        },
      ),
      imbalance: Type.Array(Type.Object({ currency: Currency, amount: Amount }), {
        description: "Currencies whose accounts do not add up to 0: there must be none.",
      }),
    }),
    rest: { method: "GET", path: `${OPS}/state` },
  }),
  trialBalance: action({
    ...observer,
    summary: "What every account comes to, of all buildings or of one, up to a day",
    params: {
      buildingId: Type.Optional(Id),
      date: Type.Optional(Type.String({ format: "date", description: "UTC." })),
    },
    result: Type.Object({
      lines: Type.Array(AccountBalanceSchema),
      balanced: Type.Boolean({ description: "Each currency adds up to 0." }),
    }),
    rest: { method: "GET", path: `${OPS}/trial-balance` },
  }),
  rebuildBalances: action({
    ...admin,
    summary:
      "Add up all postings anew, tell where the kept balances differ, and correct them",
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
    rest: command(`${OPS}/trial-balance/rebuild`),
  }),
  reconcile: action({
    ...observer,
    summary:
      "Compare payments, newest first, with what their provider has; only those that differ are told",
    params: pagingParams,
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
    rest: { method: "GET", path: `${OPS}/reconciliation` },
  }),
  listStuckPayments: action({
    ...observer,
    summary: "Payments that should have ended by now, and what holds them up",
    params: pagingParams,
    result: pageOf(
      Type.Object({
        payment: PaymentSchema,
        reason: Type.String(),
        nextLookAt: nullable(described(Time, "Then the provider is asked again.")),
      }),
    ),
    rest: { method: "GET", path: `${OPS}/stuck-payments` },
  }),
  lookAtPayment: action({
    ...admin,
    summary: "Ask the provider now what has become of a payment",
    params: mayHaveReason,
    result: PaymentSchema,
    rest: command(`${OPS}/payments/{id}/look`),
  }),
  cancelPayment: action({
    ...admin,
    summary:
      "Give up a payment that does not come: it is cancelled at its provider, unless it is paid by then",
    params: withReason,
    result: PaymentSchema,
    rest: command(`${OPS}/payments/{id}/cancel`),
  }),
  listAllRefunds: action({
    ...observer,
    summary: "Refunds of all payments, for instance those that have failed",
    params: { status: Type.Optional(RefundStatusSchema), ...pagingParams },
    result: pageOf(RefundSchema),
    rest: { method: "GET", path: `${OPS}/refunds` },
  }),
  retryRefund: action({
    ...admin,
    summary: "Send a refund again that has failed",
    params: mayHaveReason,
    result: RefundSchema,
    rest: command(`${OPS}/refunds/{id}/retry`),
  }),
  settleRefund: action({
    ...admin,
    summary:
      "Say that a refund which has failed was paid in another way, by the building's bank account",
    params: withReason,
    result: RefundSchema,
    rest: command(`${OPS}/refunds/{id}/settle`),
  }),
  listWebhooks: action({
    ...observer,
    summary: "Webhooks of payment providers, newest first, and what they led to",
    params: pagingParams,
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
    rest: { method: "GET", path: `${OPS}/webhooks` },
  }),
};
