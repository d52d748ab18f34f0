/**
 * The interface between billing and a payment provider. Only its adapters (for Stripe and for the sandbox) know a
 * provider's API.
 */
import type { DisputeKind, DisputeStatus, ProviderName } from "./model.ts";

/** The payment provider's id for a connected account, or undefined for the installation's own account. */
export type AccountRef = string | undefined;

/**
 * A payment's current state at the payment provider. Billing relies on this state, not on the content or order of
 * webhooks.
 */
export interface RemotePayment {
  /** The provider's id for the payment. */
  ref: string;
  status: "requires_action" | "processing" | "succeeded" | "cancelled";
  amount: number;
  currency: string;
  /**
   * The number of declined attempts to pay. For Stripe it is at most 1. `declined` holds the reason for the last
   * decline.
   */
  declines: number;
  declined: string | null;
  /** When the payer was charged, if the provider reports that. */
  paidAt?: Date | undefined;
  /** The provider's fee in minor units. Null if it is not known yet, or is in another currency than the payment. */
  fee: number | null;
  dispute: RemoteDispute | null;
  /** The amount refunded so far, in minor units. */
  refundedAmount: number;
  refunds: readonly RemoteRefund[];
  /**
   * The URL of the payment page. Like `clientSecret`, it allows anybody to pay, so it is not saved in the payment's
   * document.
   */
  payUrl: string | null;
  clientSecret: string | null;
}

/**
 * A change of an account's balance at the payment provider. The balance changes by `amount` minus `fee`, both in minor
 * units.
 */
export interface BalanceChange {
  ref: string;
  amount: number;
  fee: number;
  at: Date;
}

/** The combined state of all disputes about one payment. */
export interface RemoteDispute {
  amount: number;
  status: DisputeStatus;
  kind: DisputeKind;
  /**
   * The amounts that the provider has withdrawn or given back because of the disputes. Empty for an inquiry, which
   * moves no money.
   */
  changes: readonly BalanceChange[];
}

export interface RefundOutcome {
  ref: string;
  status: "pending" | "succeeded" | "failed";
  failure: string | null;
  /** When the provider created the refund. */
  at?: Date | undefined;
}

export interface RemoteRefund extends RefundOutcome {
  amount: number;
  /**
   * Billing's id for the refund, which billing sent with its request. Null if the refund was made in the provider's
   * dashboard.
   */
  refundId: string | null;
  attempt: number | null;
}

export interface StartRequest {
  /** The idempotency key. */
  key: string;
  paymentId: string;
  amount: number;
  currency: string;
  subject: { type: string; id: string };
  account?: AccountRef;
  /** Whether the payer may use payment methods that take days, such as a direct debit. */
  canWait?: boolean;
}

export interface RefundRequest {
  /** The provider's id of the payment. */
  ref: string;
  account?: AccountRef;
  amount: number;
  currency: string;
  /** The idempotency key. */
  key: string;
  refundId: string;
  attempt: number;
}

/** One entry in the balance history of an account at the payment provider. Stripe calls it a balance transaction. */
export interface BalanceMovement extends BalanceChange {
  kind: "charge" | "refund" | "dispute" | "transfer" | "payout" | "fee" | "other";
  currency: string;
  /** The provider's id for the payment that caused this movement, if a payment did. */
  paymentRef: string | null;
  /** Billing's id for the transfer that caused this movement, if a transfer did. */
  transferId: string | null;
  /**
   * Set if the movement is a payout to the bank. With a positive `amount`, the payout has failed and the money has come
   * back.
   */
  payout: RemotePayout | null;
}

export interface RemotePayout {
  ref: string;
  arrivesAt: Date;
  /** The texts by which a bank statement may name the payout, such as "Stripe". */
  marks: string[];
  /**
   * Whether the provider can list the charges, refunds and fees that make up the payout: now (`listed`), later
   * (`coming`), or not at all (`unknown`), as for a manual payout.
   */
  items: "listed" | "coming" | "unknown";
}

export interface MovementsRequest {
  account?: AccountRef;
  /** Selects either the movements since a time, or the movements that one payout contains. */
  filter: { since: Date } | { payout: string };
  /** The cursor for the next page, which the previous page returned as `next`. */
  after?: string | undefined;
}

export type AccountKind = "building" | "provider";

export interface RemoteAccount {
  ref: string;
  /** Whether the account's holder has completed the provider's onboarding form. */
  isSubmitted: boolean;
  /**
   * Whether the account can receive money: payments if it belongs to a building, or transfers if it belongs to a
   * service provider.
   */
  canReceive: boolean;
  canPayOut: boolean;
  /**
   * The information that the provider still needs from the holder, by the provider's names, such as `external_account`.
   */
  missing: string[];
}

export interface AccountRequest {
  /** The idempotency key. */
  key: string;
  kind: AccountKind;
  ownerId: string;
  country?: string | undefined;
  /** The e-mail address of the person who opens the account. */
  email?: string | null;
}

export interface LinkRequest {
  ref: string;
  returnUrl: string;
  refreshUrl: string;
}

export interface TransferRequest {
  /** Billing's id for the transfer, which also serves as the idempotency key. */
  transferId: string;
  /** The provider's id of the payment from which the money comes. */
  paymentRef: string;
  destination: string;
  amount: number;
  currency: string;
}

/**
 * The content of a verified webhook. It only identifies a payment or an account, whose current state billing then
 * fetches from the provider.
 */
export interface WebhookEvent {
  id: string;
  type: string;
  createdAt: Date;
  /**
   * Billing's id for the payment, while `ref` is the provider's id for it. Both are null if the event is not about a
   * payment.
   */
  paymentId: string | null;
  ref: string | null;
  account?: AccountRef;
}

/**
 * An adapter for one payment provider. Every method except `parseWebhook` calls the provider, and is safe to repeat.
 * @throws UnavailableError if the provider gives no usable response
 * @throws ProviderRefusedError if the provider rejects the request
 */
export interface PaymentProvider {
  readonly name: ProviderName;
  /** The public key with which a browser shows the provider's payment form. Null if there is none. */
  readonly publishableKey: string | null;
  start(request: StartRequest): Promise<RemotePayment>;
  read(ref: string, account?: AccountRef): Promise<RemotePayment>;
  /** Tries to cancel the payment. A payment that has already succeeded stays paid, so check the returned status. */
  cancel(ref: string, account?: AccountRef): Promise<RemotePayment>;
  /**
   * Refunds all or part of a payment. A repeated request never refunds twice, even after the provider has forgotten the
   * idempotency key.
   */
  refund(request: RefundRequest): Promise<RemoteRefund>;
  /** Returns one page of an account's balance history, newest first. */
  movements(
    request: MovementsRequest,
  ): Promise<{ items: BalanceMovement[]; next?: string | undefined }>;
  openAccount(request: AccountRequest): Promise<RemoteAccount>;
  readAccount(ref: string, kind: AccountKind): Promise<RemoteAccount>;
  /** Creates a single-use link to the provider's onboarding form for the account's holder. */
  onboardingLink(request: LinkRequest): Promise<{ url: string; expiresAt: Date }>;
  /**
   * Transfers money to a connected account. A repeated request never transfers twice, even after the provider has
   * forgotten the idempotency key.
   */
  transfer(request: TransferRequest): Promise<{ ref: string; at: Date }>;
  /**
   * Verifies a webhook's signature, and parses its body.
   * @throws WebhookRefusedError if the signature or the body is invalid
   */
  parseWebhook(body: string, signature: string, now: Date): WebhookEvent;
}

/**
 * Finds the refund that an earlier request has already created at the provider, in case that request's response was
 * lost. A failed refund is returned only if it has the same attempt number, so that an old failure doesn't prevent a
 * new attempt.
 */
export const findEarlierRefund = (
  refunds: readonly RemoteRefund[],
  { refundId, attempt }: Pick<RefundRequest, "refundId" | "attempt">,
): RemoteRefund | undefined => {
  const matchingRefunds = refunds.filter((refund) => refund.refundId === refundId);
  return (
    matchingRefunds.find(({ status }) => status !== "failed") ??
    matchingRefunds.find((refund) => refund.attempt === attempt)
  );
};
