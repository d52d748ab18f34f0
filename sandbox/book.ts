/**
 * The data of the sandbox provider: payments, refunds and disputes. Every change creates an event; sending it is done
 * elsewhere.
 */
import { randomBytes, randomUUID } from "node:crypto";
import type { Outcome } from "./cards.ts";

export type Status = "requires_action" | "processing" | "succeeded" | "cancelled";

export interface Refund {
  id: string;
  amount: number;
  status: "succeeded" | "failed";
  failure: string | null;
}
export interface Payment {
  id: string;
  amount: number;
  currency: string;
  /** The customer's own reference. */
  reference: string;
  returnUrl: string | null;
  status: Status;
  /** Random, because everybody who has it can pay. */
  token: string;
  declines: number;
  declined: string | null;
  /** The provider's fee in minor units: 1 %, at least 10. */
  fee: number;
  refunds: Refund[];
  dispute: { id: string; amount: number; status: "opened" | "won" | "lost" } | null;
  keepsRefunds: boolean;
  createdAt: string;
  paidAt: string | null;
}

export interface SandboxEvent {
  id: string;
  type: string;
  createdAt: string;
  /** Contains only ids, so the receiver must ask for the state. */
  data: { payment: string; reference: string };
}

export interface Asked {
  amount: number;
  currency: string;
  reference: string;
  returnUrl?: string | null;
}

/** The state does not permit it. */
export class RefusedError extends Error {}

const feeOf = (amount: number): number =>
  Math.min(amount, Math.max(10, Math.floor((amount + 50) / 100)));

export class Book {
  readonly #payments: Map<string, Payment>;
  /** Id of the created object by idempotency key. */
  readonly #keys: Map<string, string>;
  readonly #tell: (event: SandboxEvent) => void;

  /** @param kept data of an earlier start (`toJSON`) */
  constructor(
    tell: (event: SandboxEvent) => void,
    kept: { payments?: Payment[]; keys?: [string, string][] } = {},
  ) {
    this.#payments = new Map((kept.payments ?? []).map((one) => [one.id, one]));
    this.#keys = new Map(kept.keys ?? []);
    this.#tell = tell;
  }

  toJSON() {
    return { payments: [...this.#payments.values()], keys: [...this.#keys] };
  }

  get all(): Payment[] {
    return [...this.#payments.values()];
  }
  find(id: string): Payment | undefined {
    return this.#payments.get(id);
  }
  byToken(token: string): Payment | undefined {
    return this.all.find((one) => one.token === token);
  }

  /** The same key returns the same payment. */
  create({ amount, currency, reference, returnUrl = null }: Asked, key: string): Payment {
    const known = this.#payments.get(this.#keys.get(key) ?? "");
    if (known) return known;
    const payment: Payment = {
      id: `pay_${randomUUID()}`,
      amount,
      currency,
      reference,
      returnUrl,
      status: "requires_action",
      token: randomBytes(24).toString("base64url"),
      declines: 0,
      declined: null,
      fee: feeOf(amount),
      refunds: [],
      dispute: null,
      keepsRefunds: false,
      createdAt: new Date().toISOString(),
      paidAt: null,
    };
    this.#payments.set(payment.id, payment);
    this.#keys.set(key, payment.id);
    return payment;
  }

  decline(payment: Payment, why: string): void {
    payment.declines++;
    payment.declined = why;
    this.#told("payment.declined", payment);
  }

  process(payment: Payment): void {
    payment.status = "processing";
    this.#told("payment.processing", payment);
  }

  /** A completed payment is not changed. @returns the event */
  succeed(
    payment: Payment,
    { keepsRefunds }: Pick<Outcome, "keepsRefunds"> = {},
  ): SandboxEvent | undefined {
    if (payment.status !== "requires_action" && payment.status !== "processing")
      return undefined;
    const paidAt = new Date().toISOString();
    Object.assign(payment, {
      status: "succeeded",
      declined: null,
      paidAt,
      keepsRefunds: keepsRefunds === true,
    });
    return this.#told("payment.succeeded", payment);
  }

  /** Does nothing if the payment is completed or in progress. */
  cancel(payment: Payment): void {
    if (payment.status !== "requires_action") return;
    payment.status = "cancelled";
    this.#told("payment.cancelled", payment);
  }

  /** @throws RefusedError */
  refund(payment: Payment, amount: number, key: string): Refund {
    const known = payment.refunds.find(({ id }) => id === this.#keys.get(key));
    if (known) return known;
    if (payment.status !== "succeeded")
      throw new RefusedError(`The payment is ${payment.status}.`);
    const sent = payment.refunds.reduce(
      (sum, one) => sum + (one.status === "succeeded" ? one.amount : 0),
      0,
    );
    if (sent + amount > payment.amount)
      throw new RefusedError(`Only ${payment.amount - sent} can still be refunded.`);
    const fails = payment.keepsRefunds;
    const refund: Refund = {
      id: `re_${randomUUID()}`,
      amount,
      status: fails ? "failed" : "succeeded",
      failure: fails ? "The card's account is closed." : null,
    };
    payment.refunds.push(refund);
    this.#keys.set(key, refund.id);
    this.#told(`refund.${refund.status}`, payment);
    return refund;
  }

  dispute(payment: Payment): void {
    if (payment.status !== "succeeded" || payment.dispute) return;
    payment.dispute = {
      id: `dp_${randomUUID()}`,
      amount: payment.amount,
      status: "opened",
    };
    this.#told("dispute.opened", payment);
  }

  decide(payment: Payment, status: "won" | "lost"): void {
    if (payment.dispute?.status !== "opened") return;
    payment.dispute.status = status;
    this.#told("dispute.closed", payment);
  }

  #told(type: string, { id, reference }: Payment): SandboxEvent {
    const createdAt = new Date().toISOString();
    const event = {
      id: `evt_${randomUUID()}`,
      type,
      createdAt,
      data: { payment: id, reference },
    };
    this.#tell(event);
    return event;
  }
}
