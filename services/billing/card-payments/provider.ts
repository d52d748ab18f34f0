/** The interface to a payment provider. Only the adapters know a provider's API. */
import type { DisputeKind, DisputeStatus, ProviderName } from "./model.ts";

/** The provider's id of a connected account. undefined: the installation's own account. */
export type AccountRef = string | undefined;

/** A payment's state at the provider. It is authoritative, whichever webhooks arrived and in whatever order. */
export interface Seen {
  /** The provider's id for the payment. */
  ref: string;
  status: "requires_action" | "processing" | "succeeded" | "cancelled";
  amount: number;
  currency: string;
  /** The number of declined attempts, and the reason for the last one. */
  declines: number;
  declined: string | null;
  /** When the payer was charged, if the provider tells. */
  paidAt?: Date | undefined;
  /** The provider's fee in minor units; null if not yet known. */
  fee: number | null;
  dispute: SeenDispute | null;
  /** The amount refunded so far, in minor units. */
  refundedAmount: number;
  refunds: readonly SeenRefund[];
  /** The checkout URL and client secret that the payer needs. Never stored or logged. */
  payUrl: string | null;
  clientSecret: string | null;
}

/** A change of the money that the provider holds, in minor units. It grows by `amount` less `fee`. */
export interface Change {
  ref: string;
  amount: number;
  fee: number;
  at: Date;
}

/** All disputes of a payment, taken together. */
export interface SeenDispute {
  amount: number;
  status: DisputeStatus;
  kind: DisputeKind;
  /** What was taken and given back for them. An inquiry has none. */
  changes: readonly Change[];
}

export interface RefundOutcome {
  ref: string;
  status: "pending" | "succeeded" | "failed";
  failure: string | null;
  /** When the provider made it. */
  at?: Date | undefined;
}

export interface SeenRefund extends RefundOutcome {
  amount: number;
  /** What we have sent with it. null: it was made in the provider's dashboard. */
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
  /** Methods that take days may be offered, such as a direct debit. */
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

/** An entry in the history of an account at the provider: Stripe's balance transaction. */
export interface Movement extends Change {
  kind: "charge" | "refund" | "dispute" | "transfer" | "payout" | "fee" | "other";
  currency: string;
  /** The provider's id of the payment that it belongs to. */
  paymentRef: string | null;
  /** Our id of the transfer that it belongs to. */
  transferId: string | null;
  /** The payout that it makes or, with a positive amount, takes back. */
  payout: SeenPayout | null;
}

export interface SeenPayout {
  ref: string;
  arrivesAt: Date;
  /** Texts by which a bank statement may name it. */
  marks: string[];
  /** Whether the provider lists the movements that it pays out. It does not for one that was made by hand. */
  items: "listed" | "coming" | "unknown";
}

export interface MovementsRequest {
  account?: AccountRef;
  /** Those since then, or those that this payout has paid out. */
  of: { since: Date } | { payout: string };
  /** The `next` of the page before. */
  after?: string | undefined;
}

export type AccountKind = "building" | "provider";

export interface SeenAccount {
  ref: string;
  /** Its holder has completed the provider's form. */
  isSubmitted: boolean;
  /** It takes what it is meant for: payments for a building, transfers for a service provider. */
  canReceive: boolean;
  canPayOut: boolean;
  /** What the provider still needs, in its own terms. */
  missing: string[];
}

export interface AccountRequest {
  /** The idempotency key. */
  key: string;
  kind: AccountKind;
  ownerId: string;
  country?: string | undefined;
  /** Of the person who opens it. */
  email?: string | null;
}

export interface LinkRequest {
  ref: string;
  returnUrl: string;
  refreshUrl: string;
}

export interface TransferRequest {
  /** It is also the idempotency key. */
  transferId: string;
  /** The provider's id of the payment from which the money comes. */
  paymentRef: string;
  destination: string;
  amount: number;
  currency: string;
}

/** A verified webhook. It only identifies a payment or an account, whose state is then fetched. */
export interface Notice {
  id: string;
  type: string;
  createdAt: Date;
  /** Our id and the provider's id for the payment. Both are null for an unrelated event. */
  paymentId: string | null;
  ref: string | null;
  account?: AccountRef;
}

/**
 * Every method except `notice` calls the provider and is idempotent.
 * @throws UnavailableError, ProviderRefusedError
 */
export interface PaymentProvider {
  readonly name: ProviderName;
  /** What a browser needs for the provider's own form. */
  readonly publishableKey: string | null;
  start(request: StartRequest): Promise<Seen>;
  read(ref: string, account?: AccountRef): Promise<Seen>;
  /** A payment that has already succeeded stays paid, so check the returned status. */
  cancel(ref: string, account?: AccountRef): Promise<Seen>;
  /** Idempotent even after the provider has forgotten the key. */
  refund(request: RefundRequest): Promise<SeenRefund>;
  /** One page, newest first. */
  movements(
    request: MovementsRequest,
  ): Promise<{ items: Movement[]; next?: string | undefined }>;
  openAccount(request: AccountRequest): Promise<SeenAccount>;
  readAccount(ref: string, kind: AccountKind): Promise<SeenAccount>;
  /** A link to the provider's form for the account's holder. It works once. */
  onboardingLink(request: LinkRequest): Promise<{ url: string; expiresAt: Date }>;
  /** Idempotent even after the provider has forgotten the key. */
  transfer(request: TransferRequest): Promise<{ ref: string; at: Date }>;
  /** @throws WebhookRefusedError */
  notice(body: string, signature: string, now: Date): Notice;
}

/** The refund that an earlier request has made, although its answer was lost. Pure. */
export const madeBefore = (
  refunds: readonly SeenRefund[],
  { refundId, attempt }: Pick<RefundRequest, "refundId" | "attempt">,
): SeenRefund | undefined => {
  const ours = refunds.filter((one) => one.refundId === refundId);
  return (
    ours.find(({ status }) => status !== "failed") ??
    ours.find((one) => one.attempt === attempt)
  );
};
