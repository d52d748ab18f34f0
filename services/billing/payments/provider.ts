/** The interface to a payment provider. Only the adapters know a provider's API. */
import type { DisputeStatus, ProviderName } from "./model.ts";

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
  /** The provider's fee in minor units; null if not yet known. */
  fee: number | null;
  dispute: { amount: number; status: DisputeStatus } | null;
  /** The amount refunded so far, in minor units. */
  refundedAmount: number;
  refunds: readonly SeenRefund[];
  /** The checkout URL and client secret that the payer needs. Never stored or logged. */
  payUrl: string | null;
  clientSecret: string | null;
}

export interface SeenRefund {
  ref: string;
  status: "pending" | "succeeded" | "failed";
  failure: string | null;
}

export interface StartRequest {
  /** The idempotency key. */
  key: string;
  paymentId: string;
  amount: number;
  currency: string;
  subject: { type: string; id: string };
}

export interface RefundRequest {
  /** The provider's id of the payment. */
  ref: string;
  amount: number;
  currency: string;
  /** The idempotency key. */
  key: string;
  refundId: string;
}

/** A verified webhook. It only identifies a payment, whose state is then fetched. */
export interface Notice {
  id: string;
  type: string;
  createdAt: Date;
  /** Our id and the provider's id for the payment. Both are null for an unrelated event. */
  paymentId: string | null;
  ref: string | null;
}

/**
 * Every method except `notice` calls the provider and is idempotent.
 * @throws UnavailableError, ProviderRefusedError
 */
export interface PaymentProvider {
  readonly name: ProviderName;
  start(request: StartRequest): Promise<Seen>;
  read(ref: string): Promise<Seen>;
  /** A payment that has already succeeded stays paid, so check the returned status. */
  cancel(ref: string): Promise<Seen>;
  refund(request: RefundRequest): Promise<SeenRefund>;
  /** @throws WebhookRefusedError */
  notice(body: string, signature: string, now: Date): Notice;
}
