/** Pure functions that convert Stripe's objects to billing's types. */
import type Stripe from "stripe";
import { getCurrencyDigits } from "#shared/formats/currency";
import { computeShare } from "../../basics/money.ts";
import { ProviderRefusedError } from "../errors.ts";
import type { DisputeKind, DisputeStatus } from "../model.ts";
import type {
  AccountKind,
  BalanceChange,
  BalanceMovement,
  RemoteAccount,
  RemoteDispute,
  RemotePayment,
  RemotePayout,
  RemoteRefund,
} from "../provider.ts";

/**
 * The number of decimal places that Stripe uses for currencies where it deviates from ISO 4217:
 * https://docs.stripe.com/currencies#special-cases
 */
const STRIPE_DECIMALS: Readonly<Record<string, number>> = { ISK: 2, UGX: 2, MGA: 0 };

/**
 * Converts an amount from ISO 4217 minor units to Stripe's units. For example, ISK has no decimals but Stripe uses two,
 * so 5 ISK becomes 500.
 * @throws ProviderRefusedError if the amount is not a whole number of Stripe's units
 */
export function toStripeAmount(amount: number, currency: string): number {
  const extraDecimals =
    (STRIPE_DECIMALS[currency] ?? getCurrencyDigits(currency)) -
    getCurrencyDigits(currency);
  if (extraDecimals >= 0) return amount * 10 ** extraDecimals;
  const unit = 10 ** -extraDecimals;
  if (amount % unit !== 0)
    throw new ProviderRefusedError(
      `${currency} is charged in steps of ${unit} minor units.`,
    );
  return amount / unit;
}
/** Converts an amount from Stripe's units to ISO 4217 minor units, rounding if necessary. */
export function fromStripeAmount(amount: number, currency: string): number {
  const extraDecimals =
    (STRIPE_DECIMALS[currency] ?? getCurrencyDigits(currency)) -
    getCurrencyDigits(currency);
  return extraDecimals >= 0
    ? computeShare(amount, 1, 10 ** extraDecimals)
    : amount * 10 ** -extraDecimals;
}

export const fromUnixTime = (seconds: number): Date => new Date(seconds * 1000);
export const getObjectId = (
  reference: string | { id: string } | null | undefined,
): string | null => (typeof reference === "object" ? reference?.id : reference) ?? null;
const getExpanded = <T extends object>(
  reference: string | T | null | undefined,
): T | null => (typeof reference === "object" ? reference : null);
export const getLatestCharge = (intent: Stripe.PaymentIntent) =>
  getExpanded(intent.latest_charge);

const PAYMENT_STATUSES: Readonly<
  Partial<Record<Stripe.PaymentIntent.Status, RemotePayment["status"]>>
> = {
  processing: "processing",
  succeeded: "succeeded",
  canceled: "cancelled",
};

export function toRemotePayment(
  intent: Stripe.PaymentIntent,
  refunds: readonly Stripe.Refund[] = [],
  disputes: readonly Stripe.Dispute[] = [],
): RemotePayment {
  const currency = intent.currency.toUpperCase();
  const toMinorUnits = (amount: number): number => fromStripeAmount(amount, currency);
  const charge = getLatestCharge(intent);
  const transaction = getExpanded(charge?.balance_transaction);
  const status = PAYMENT_STATUSES[intent.status] ?? "requires_action";
  const lastError = intent.last_payment_error;
  const isSlowMethod = SLOW_METHODS.some(
    (method) => method === charge?.payment_method_details?.type,
  );
  return {
    ref: intent.id,
    status,
    amount: toMinorUnits(intent.amount),
    currency,
    // Stripe reports only the last failed attempt, so the count is 0 or 1. Billing needs no exact count, because Stripe
    // itself limits how many cards a payer can try.
    declines: lastError ? 1 : 0,
    declined: lastError ? (lastError.message ?? "The card was declined.") : null,
    // A slow method such as a direct debit gets no `paidAt`, because its charge is created days before it succeeds.
    paidAt: charge?.created && !isSlowMethod ? fromUnixTime(charge.created) : undefined,
    // The fee is in the Stripe account's currency, and is ignored if that differs from the payment's.
    fee:
      transaction && transaction.currency === intent.currency
        ? toMinorUnits(transaction.fee)
        : null,
    refundedAmount: toMinorUnits(charge?.amount_refunded ?? 0),
    refunds: refunds.map((refund) => toRemoteRefund(refund, currency)),
    dispute: combineDisputes(disputes, currency),
    payUrl: null,
    clientSecret: status === "requires_action" ? intent.client_secret : null,
  };
}

/** The payment methods whose result arrives days later: direct debits, bank transfers and vouchers. */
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

export function toRemoteRefund(refund: Stripe.Refund, currency: string): RemoteRefund {
  const { id, status, failure_reason, amount, created, metadata } = refund;
  const fields = {
    ref: id,
    amount: fromStripeAmount(amount, currency),
    at: created ? fromUnixTime(created) : undefined,
    refundId: metadata?.refundId ?? null,
    attempt: metadata?.attempt ? Number(metadata.attempt) : null,
  };
  if (status === "succeeded") return { ...fields, status, failure: null };
  if (status === "failed" || status === "canceled")
    return {
      ...fields,
      status: "failed",
      failure: failure_reason ?? "The bank has not taken it.",
    };
  return { ...fields, status: "pending", failure: null };
}

/**
 * The dispute reasons that mean a bounced direct debit. Stripe reports a debit that the bank returns after its success
 * as a dispute.
 */
const BOUNCE_REASONS = [
  "bank_cannot_process",
  "check_returned",
  "debit_not_authorized",
  "incorrect_account_details",
  "insufficient_funds",
];

function toDisputeKind({
  status,
  reason,
  balance_transactions,
}: Stripe.Dispute): DisputeKind {
  if (BOUNCE_REASONS.includes(reason)) return "bounce";
  const isInquiryStatus = status.startsWith("warning_") || status === "prevented";
  return isInquiryStatus && balance_transactions.length === 0 ? "inquiry" : "chargeback";
}

function toDisputeStatus({
  status,
  balance_transactions,
}: Stripe.Dispute): DisputeStatus {
  if (status === "won" || status === "warning_closed") return "won";
  if (status === "lost") return "lost";
  if (status !== "prevented") return "opened";
  // The status is `prevented`, which means that Stripe has either blocked the dispute or refunded the cardholder. It
  // counts as lost if money has left the account, and otherwise as won.
  const netAmount = balance_transactions.reduce((sum, { amount }) => sum + amount, 0);
  return netAmount < 0 ? "lost" : "won";
}

/**
 * Combines all disputes of a payment into one. The status is `opened` if any dispute is open, otherwise `lost` if any
 * was lost, and otherwise `won`.
 */
function combineDisputes(
  disputes: readonly Stripe.Dispute[],
  currency: string,
): RemoteDispute | null {
  const status = (["opened", "lost", "won"] as const).find((candidate) =>
    disputes.some((dispute) => toDisputeStatus(dispute) === candidate),
  );
  if (!status) return null;
  const disputesWithStatus = disputes.filter(
    (dispute) => toDisputeStatus(dispute) === status,
  );
  return {
    status,
    amount: fromStripeAmount(
      disputesWithStatus.reduce((sum, { amount }) => sum + amount, 0),
      currency,
    ),
    kind:
      disputesWithStatus.map(toDisputeKind).find((kind) => kind !== "inquiry") ??
      "inquiry",
    changes: disputes.flatMap((dispute) =>
      dispute.balance_transactions.map((transaction) =>
        // If Stripe has converted the currency, the transaction's amount and fee are in another currency than the
        // payment. The disputed amount is then used instead, without a fee.
        toBalanceChange(
          transaction.currency === dispute.currency
            ? transaction
            : {
                ...transaction,
                amount: Math.sign(transaction.amount) * dispute.amount,
                fee: 0,
              },
          currency,
        ),
      ),
    ),
  };
}

const toBalanceChange = (
  { id, amount, fee, created }: Stripe.BalanceTransaction,
  currency: string,
): BalanceChange => ({
  ref: id,
  amount: fromStripeAmount(amount, currency),
  fee: fromStripeAmount(fee, currency),
  at: fromUnixTime(created),
});

/**
 * Maps the `reporting_category` of a balance transaction to the kind of movement:
 * https://docs.stripe.com/reports/reporting-categories
 */
const MOVEMENT_KINDS: Readonly<Record<string, BalanceMovement["kind"]>> = {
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

/**
 * Converts a Stripe balance transaction to a movement.
 * @param transaction must have been fetched with its `source` expanded
 */
export function toMovement(transaction: Stripe.BalanceTransaction): BalanceMovement {
  const currency = transaction.currency.toUpperCase();
  const source = getExpanded(transaction.source);
  return {
    ...toBalanceChange(transaction, currency),
    kind: MOVEMENT_KINDS[transaction.reporting_category] ?? "other",
    currency,
    paymentRef:
      source && "payment_intent" in source ? getObjectId(source.payment_intent) : null,
    transferId:
      source?.object === "transfer" ? (source.metadata.transferId ?? null) : null,
    payout: source?.object === "payout" ? toRemotePayout(source) : null,
  };
}

const PAYOUT_ITEM_STATES: Readonly<Record<string, RemotePayout["items"]>> = {
  completed: "listed",
  in_progress: "coming",
};

const toRemotePayout = (payout: Stripe.Payout): RemotePayout => ({
  ref: getObjectId(payout.original_payout) ?? payout.id,
  arrivesAt: fromUnixTime(payout.arrival_date),
  marks: ["Stripe", payout.statement_descriptor, payout.trace_id?.value].flatMap(
    (mark) => mark || [],
  ),
  items: PAYOUT_ITEM_STATES[payout.reconciliation_status] ?? "unknown",
});

export const toRemoteAccount = (
  account: Stripe.Account,
  kind: AccountKind,
): RemoteAccount => ({
  ref: account.id,
  isSubmitted: account.details_submitted,
  canReceive:
    kind === "building"
      ? account.charges_enabled
      : account.capabilities?.transfers === "active",
  canPayOut: account.payouts_enabled,
  missing: account.requirements?.currently_due ?? [],
});
