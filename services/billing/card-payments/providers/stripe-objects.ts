/** Reads Stripe's objects. Pure. */
import type Stripe from "stripe";
import { exponentOf } from "#shared/formats/currency";
import { computeShare } from "../../basics/money.ts";
import { ProviderRefusedError } from "../errors.ts";
import type { DisputeKind, DisputeStatus } from "../model.ts";
import type {
  AccountKind,
  Change,
  Movement,
  Seen,
  SeenAccount,
  SeenDispute,
  SeenPayout,
  SeenRefund,
} from "../provider.ts";

/** Stripe's decimal places, where they differ from ISO 4217: https://docs.stripe.com/currencies#special-cases */
const DIGITS: Readonly<Record<string, number>> = { ISK: 2, UGX: 2, MGA: 0 };

/** Pure. @throws ProviderRefusedError for an amount that Stripe can't express */
export function toStripe(amount: number, currency: string): number {
  const more = (DIGITS[currency] ?? exponentOf(currency)) - exponentOf(currency);
  if (more >= 0) return amount * 10 ** more;
  const unit = 10 ** -more;
  if (amount % unit !== 0)
    throw new ProviderRefusedError(
      `${currency} is charged in steps of ${unit} minor units.`,
    );
  return amount / unit;
}
/** Pure. */
export function fromStripe(amount: number, currency: string): number {
  const more = (DIGITS[currency] ?? exponentOf(currency)) - exponentOf(currency);
  return more >= 0 ? computeShare(amount, 1, 10 ** more) : amount * 10 ** -more;
}

export const timeOf = (seconds: number): Date => new Date(seconds * 1000);
export const idOf = (named: string | { id: string } | null | undefined): string | null =>
  (typeof named === "object" ? named?.id : named) ?? null;
const expanded = <T extends object>(named: string | T | null | undefined): T | null =>
  typeof named === "object" ? named : null;
export const chargeOf = (intent: Stripe.PaymentIntent) => expanded(intent.latest_charge);

const STATUS: Readonly<Partial<Record<Stripe.PaymentIntent.Status, Seen["status"]>>> = {
  processing: "processing",
  succeeded: "succeeded",
  canceled: "cancelled",
};

export function seenOf(
  intent: Stripe.PaymentIntent,
  refunds: readonly Stripe.Refund[] = [],
  disputes: readonly Stripe.Dispute[] = [],
): Seen {
  const currency = intent.currency.toUpperCase();
  const money = (amount: number): number => fromStripe(amount, currency);
  const charge = chargeOf(intent);
  const booked = expanded(charge?.balance_transaction);
  const status = STATUS[intent.status] ?? "requires_action";
  const fault = intent.last_payment_error;
  const isSlow = SLOW_METHODS.some((one) => one === charge?.payment_method_details?.type);
  return {
    ref: intent.id,
    status,
    amount: money(intent.amount),
    currency,
    // Stripe limits card testing itself.
    declines: fault ? 1 : 0,
    declined: fault ? (fault.message ?? "The card was declined.") : null,
    // The charge of a slow method is created days before it succeeds.
    paidAt: charge?.created && !isSlow ? timeOf(charge.created) : undefined,
    // The fee is in the Stripe account's currency, and is ignored if that differs from the payment's.
    fee: booked && booked.currency === intent.currency ? money(booked.fee) : null,
    refundedAmount: money(charge?.amount_refunded ?? 0),
    refunds: refunds.map((refund) => seenRefund(refund, currency)),
    dispute: disputeOf(disputes, currency),
    payUrl: null,
    clientSecret: status === "requires_action" ? intent.client_secret : null,
  };
}

/** Debits, bank transfers and vouchers, whose result comes days later. */
export const SLOW_METHODS = [
  "acss_debit",
  "au_becs_debit",
  "bacs_debit",
  "boleto",
  "customer_balance",
  "konbini",
  "multibanco",
  "nz_bank_account",
  "oxxo",
  "sepa_debit",
  "sofort",
  "us_bank_account",
] as const;

export function seenRefund(refund: Stripe.Refund, currency: string): SeenRefund {
  const { id, status, failure_reason, amount, created, metadata } = refund;
  const about = {
    ref: id,
    amount: fromStripe(amount, currency),
    at: created ? timeOf(created) : undefined,
    refundId: metadata?.refundId ?? null,
    attempt: metadata?.attempt ? Number(metadata.attempt) : null,
  };
  if (status === "succeeded") return { ...about, status, failure: null };
  if (status === "failed" || status === "canceled")
    return {
      ...about,
      status: "failed",
      failure: failure_reason ?? "The bank has not taken it.",
    };
  return { ...about, status: "pending", failure: null };
}

/** Stripe reports a debit that comes back after it has succeeded as a dispute, with one of these reasons. */
const BOUNCES = [
  "bank_cannot_process",
  "check_returned",
  "debit_not_authorized",
  "incorrect_account_details",
  "insufficient_funds",
];

function kindOf({ status, reason, balance_transactions }: Stripe.Dispute): DisputeKind {
  if (BOUNCES.includes(reason)) return "bounce";
  const onlyAsks = status.startsWith("warning_") || status === "prevented";
  return onlyAsks && balance_transactions.length === 0 ? "inquiry" : "chargeback";
}

function statusOf({ status, balance_transactions }: Stripe.Dispute): DisputeStatus {
  if (status === "won" || status === "warning_closed") return "won";
  if (status === "lost") return "lost";
  if (status !== "prevented") return "opened";
  // A dispute is prevented either by blocking it, or by paying the cardholder at once.
  const moved = balance_transactions.reduce((sum, { amount }) => sum + amount, 0);
  return moved < 0 ? "lost" : "won";
}

/** A payment can have several disputes. It is disputed while one is open, and has lost if one has. */
function disputeOf(
  disputes: readonly Stripe.Dispute[],
  currency: string,
): SeenDispute | null {
  const status = (["opened", "lost", "won"] as const).find((wanted) =>
    disputes.some((one) => statusOf(one) === wanted),
  );
  if (!status) return null;
  const deciding = disputes.filter((one) => statusOf(one) === status);
  return {
    status,
    amount: fromStripe(
      deciding.reduce((sum, { amount }) => sum + amount, 0),
      currency,
    ),
    kind: deciding.map(kindOf).find((kind) => kind !== "inquiry") ?? "inquiry",
    changes: disputes.flatMap((dispute) =>
      dispute.balance_transactions.map((booked) =>
        // After a conversion, only the disputed amount is known in the payment's currency.
        changeOf(
          booked.currency === dispute.currency
            ? booked
            : { ...booked, amount: Math.sign(booked.amount) * dispute.amount, fee: 0 },
          currency,
        ),
      ),
    ),
  };
}

const changeOf = (
  { id, amount, fee, created }: Stripe.BalanceTransaction,
  currency: string,
): Change => ({
  ref: id,
  amount: fromStripe(amount, currency),
  fee: fromStripe(fee, currency),
  at: timeOf(created),
});

/** By `reporting_category`: https://docs.stripe.com/reports/reporting-categories */
const KINDS: Readonly<Record<string, Movement["kind"]>> = {
  charge: "charge",
  charge_failure: "refund",
  refund: "refund",
  refund_failure: "refund",
  dispute: "dispute",
  dispute_reversal: "dispute",
  transfer: "transfer",
  payout: "payout",
  payout_reversal: "payout",
  fee: "fee",
  tax: "fee",
};

/** @param booked with its `source` expanded */
export function movementOf(booked: Stripe.BalanceTransaction): Movement {
  const currency = booked.currency.toUpperCase();
  const source = expanded(booked.source);
  return {
    ...changeOf(booked, currency),
    kind: KINDS[booked.reporting_category] ?? "other",
    currency,
    paymentRef: source && "payment_intent" in source ? idOf(source.payment_intent) : null,
    transferId:
      source?.object === "transfer" ? (source.metadata.transferId ?? null) : null,
    payout: source?.object === "payout" ? payoutOf(source) : null,
  };
}

const ITEMS: Readonly<Record<string, SeenPayout["items"]>> = {
  completed: "listed",
  in_progress: "coming",
};

const payoutOf = (payout: Stripe.Payout): SeenPayout => ({
  ref: idOf(payout.original_payout) ?? payout.id,
  arrivesAt: timeOf(payout.arrival_date),
  marks: ["Stripe", payout.statement_descriptor, payout.trace_id?.value].flatMap(
    (mark) => mark || [],
  ),
  items: ITEMS[payout.reconciliation_status] ?? "unknown",
});

export const accountOf = (account: Stripe.Account, kind: AccountKind): SeenAccount => ({
  ref: account.id,
  isSubmitted: account.details_submitted,
  canReceive:
    kind === "building"
      ? account.charges_enabled
      : account.capabilities?.transfers === "active",
  canPayOut: account.payouts_enabled,
  missing: account.requirements?.currently_due ?? [],
});
