/**
 * The state of the sandbox payment provider: its payments, refunds and disputes. A change of a payment emits an event,
 * which the server sends as a webhook.
 */
import { randomBytes, randomUUID } from "node:crypto";
import { type Account, Accounts } from "./accounts.ts";
import type { TestCard } from "./cards.ts";
import { RefusedError, type SandboxContext, type SandboxEvent } from "./events.ts";
import { Funds, type Movement } from "./funds.ts";

export type Status = "requires_action" | "processing" | "succeeded" | "cancelled";

export interface Refund {
  id: string;
  amount: number;
  status: "succeeded" | "failed";
  failure: string | null;
  /** Billing's id for the refund. Null if the refund was made in the sandbox's dashboard. */
  refundId: string | null;
  attempt: number | null;
  at: string;
}
export interface Dispute {
  id: string;
  amount: number;
  status: "opened" | "won" | "lost";
  kind: "inquiry" | "chargeback" | "bounce";
}
export interface Payment {
  id: string;
  amount: number;
  currency: string;
  /** Billing's id for the payment. */
  reference: string;
  returnUrl: string | null;
  /** The connected account that receives the money. Absent for the installation's own account. */
  account?: string | undefined;
  /** Whether the payment may take days, so that the payment page also offers direct debits. */
  canWait?: boolean;
  status: Status;
  /** The secret part of the payment page's URL. It is random, because anybody who knows it can pay. */
  token: string;
  declines: number;
  declined: string | null;
  /** The provider's fee in minor units: 1 %, at least 10. */
  fee: number;
  refunds: Refund[];
  dispute: Dispute | null;
  /** Whether refunds of this payment fail, because it was paid with the test card for that case. */
  keepsRefunds: boolean;
  createdAt: string;
  paidAt: string | null;
}

export type PaymentParams = Pick<Payment, "amount" | "currency" | "reference"> &
  Partial<Pick<Payment, "returnUrl" | "account" | "canWait">>;

export interface Transfer {
  transferId: string;
  paymentRef: string;
  destination: string;
  amount: number;
}

interface SavedState {
  payments?: Payment[];
  keys?: [string, string][];
  accounts?: Account[];
  movements?: Movement[];
}

/** The provider's fee for each kind of dispute, in minor units. The fee is not returned if the dispute is won. */
export const DISPUTE_FEES = { inquiry: 0, chargeback: 1_500, bounce: 350 } as const;

const computeFee = (amount: number): number =>
  Math.min(amount, Math.max(10, Math.floor((amount + 50) / 100)));

export class PaymentBook {
  readonly accounts: Accounts;
  readonly funds: Funds;
  readonly #payments: Map<string, Payment>;
  /** Maps each idempotency key to the id of the payment that was created with it. */
  readonly #keys: Map<string, string>;
  readonly #context: SandboxContext;

  /**
   * Creates the sandbox's state, either empty or from saved data.
   * @param saved the result of `toJSON` from an earlier run of the sandbox
   */
  constructor(
    onEvent: (event: SandboxEvent) => void,
    saved: SavedState = {},
    clock = () => new Date(),
  ) {
    this.#context = {
      clock,
      emit(type, data) {
        const event = {
          id: `evt_${randomUUID()}`,
          type,
          createdAt: new Date().toISOString(),
          data,
        };
        onEvent(event);
        return event;
      },
    };
    this.#payments = new Map(
      (saved.payments ?? []).map((payment) => [payment.id, payment]),
    );
    this.#keys = new Map(saved.keys ?? []);
    this.accounts = new Accounts(this.#context, saved.accounts);
    this.funds = new Funds(this.#context, saved.movements);
    if (!saved.movements) for (const payment of this.all) this.#upgradePayment(payment);
  }

  toJSON(): SavedState {
    return {
      payments: this.all,
      keys: [...this.#keys],
      accounts: this.accounts.all,
      movements: this.funds.all,
    };
  }

  get all(): Payment[] {
    return [...this.#payments.values()];
  }
  find(id: string): Payment | undefined {
    return this.#payments.get(id);
  }
  findByToken(token: string): Payment | undefined {
    return this.all.find((payment) => payment.token === token);
  }

  /**
   * Creates a payment. If the idempotency key was used before, returns the payment that was created then.
   * @throws RefusedError if the connected account can't receive money
   */
  create(
    {
      amount,
      currency,
      reference,
      returnUrl = null,
      account,
      canWait = false,
    }: PaymentParams,
    key: string,
  ): Payment {
    const existingPayment = this.#payments.get(this.#keys.get(key) ?? "");
    if (existingPayment) return existingPayment;
    if (account !== undefined) this.#checkCanReceive(account);
    const payment: Payment = {
      id: `pay_${randomUUID()}`,
      amount,
      currency,
      reference,
      returnUrl,
      account,
      canWait,
      status: "requires_action",
      token: randomBytes(24).toString("base64url"),
      declines: 0,
      declined: null,
      fee: computeFee(amount),
      refunds: [],
      dispute: null,
      keepsRefunds: false,
      createdAt: this.#now(),
      paidAt: null,
    };
    this.#payments.set(payment.id, payment);
    this.#keys.set(key, payment.id);
    return payment;
  }

  /** Records a declined attempt to pay. A payment that was `processing` can then be paid again. */
  decline(payment: Payment, reason: string): void {
    if (payment.status === "processing") payment.status = "requires_action";
    payment.declines++;
    payment.declined = reason;
    this.#emit("payment.declined", payment);
  }

  process(payment: Payment): void {
    payment.status = "processing";
    this.#emit("payment.processing", payment);
  }

  /**
   * Marks the payment as paid.
   * @returns the emitted event, or undefined if the payment has already succeeded or was cancelled
   */
  succeed(
    payment: Payment,
    { keepsRefunds }: Pick<TestCard, "keepsRefunds"> = {},
  ): SandboxEvent | undefined {
    if (payment.status !== "requires_action" && payment.status !== "processing")
      return undefined;
    Object.assign(payment, {
      status: "succeeded",
      declined: null,
      paidAt: this.#now(),
      keepsRefunds: keepsRefunds === true,
    });
    this.#recordMovement(payment, "charge", payment.amount, payment.fee);
    return this.#emit("payment.succeeded", payment);
  }

  /** Cancels the payment if it still waits for the payer. A payment with any other status stays unchanged. */
  cancel(payment: Payment): void {
    if (payment.status !== "requires_action") return;
    payment.status = "cancelled";
    this.#emit("payment.cancelled", payment);
  }

  /**
   * Refunds all or part of a successful payment.
   * @throws RefusedError if the payment has not succeeded, or the amount is invalid or exceeds what is left
   */
  refund(
    payment: Payment,
    { amount, refundId = null, attempt = null }: Pick<Refund, "amount"> & Partial<Refund>,
  ): Refund {
    if (payment.status !== "succeeded")
      throw new RefusedError(`The payment is ${payment.status}.`);
    if (!Number.isSafeInteger(amount) || amount < 1)
      throw new RefusedError("The amount must be a whole number above 0.");
    const refundedAmount = payment.refunds.reduce(
      (sum, refund) => sum + (refund.status === "succeeded" ? refund.amount : 0),
      0,
    );
    if (refundedAmount + amount > payment.amount)
      throw new RefusedError(
        `Only ${payment.amount - refundedAmount} can still be refunded.`,
      );
    const shouldFail = payment.keepsRefunds;
    const refund: Refund = {
      id: `re_${randomUUID()}`,
      amount,
      status: shouldFail ? "failed" : "succeeded",
      failure: shouldFail ? "The card's account is closed." : null,
      refundId,
      attempt,
      at: this.#now(),
    };
    payment.refunds.push(refund);
    if (!shouldFail) this.#recordMovement(payment, "refund", -amount);
    this.#emit(`refund.${refund.status}`, payment);
    return refund;
  }

  /**
   * Opens a dispute about the payment's full amount, even if a part was refunded. A `bounce` (a returned direct debit)
   * is lost immediately. An `inquiry` takes no money, and can be replaced by a chargeback later.
   */
  dispute(payment: Payment, kind: Dispute["kind"] = "chargeback"): void {
    const { status, dispute, amount } = payment;
    if (status !== "succeeded" || (dispute && dispute.kind !== "inquiry")) return;
    payment.dispute = {
      id: `dp_${randomUUID()}`,
      amount,
      kind,
      status: kind === "bounce" ? "lost" : "opened",
    };
    if (kind !== "inquiry")
      this.#recordMovement(payment, "dispute", -amount, DISPUTE_FEES[kind]);
    this.#emit("dispute.opened", payment);
  }

  /**
   * Closes the payment's dispute as won or lost. A lost dispute can still be changed to won. An inquiry always closes
   * as won, because the bank has taken no money.
   */
  decide(payment: Payment, status: "won" | "lost"): void {
    const { dispute } = payment;
    if (!dispute || dispute.status === "won" || dispute.status === status) return;
    dispute.status = dispute.kind === "inquiry" ? "won" : status;
    if (status === "won" && dispute.kind !== "inquiry")
      this.#recordMovement(payment, "dispute", dispute.amount);
    this.#emit("dispute.closed", payment);
  }

  /**
   * Transfers money from the installation's own account to a connected account. A repeated call with the same
   * `transferId` returns the first call's movement.
   * @throws RefusedError if the payment or the balance doesn't cover the amount, or the destination can't receive money
   */
  transfer({ transferId, paymentRef, destination, amount }: Transfer): Movement {
    const existingTransfer = this.funds
      .listMovements(undefined)
      .find((movement) => movement.transferId === transferId);
    if (existingTransfer) return existingTransfer;
    const payment = this.find(paymentRef);
    if (
      payment?.status !== "succeeded" ||
      payment.account !== undefined ||
      amount > payment.amount
    )
      throw new RefusedError("The payment does not cover the transfer.");
    // Stripe rejects such a transfer too, unless its charge is still pending. The sandbox has no pending charges.
    if ((this.funds.balances().get(payment.currency) ?? 0) < amount)
      throw new RefusedError("The balance does not cover the transfer.");
    this.#checkCanReceive(destination);
    const transferFields = {
      kind: "transfer" as const,
      currency: payment.currency,
      transferId,
    };
    this.funds.move({ ...transferFields, account: destination, amount });
    return this.funds.move({ ...transferFields, amount: -amount });
  }

  #checkCanReceive(account: string): void {
    if (!this.accounts.find(account)?.canReceive)
      throw new RefusedError("The account takes no money.");
  }

  /**
   * Upgrades a payment that was loaded from an earlier release's file, by adding its balance movements and the missing
   * fields of its refunds and dispute.
   */
  #upgradePayment(payment: Payment): void {
    const { status, amount, fee, refunds, dispute, createdAt } = payment;
    if (status === "succeeded") this.#recordMovement(payment, "charge", amount, fee);
    for (const refund of refunds) {
      Object.assign(refund, { refundId: refund.id, attempt: null, at: createdAt });
      if (refund.status === "succeeded")
        this.#recordMovement(payment, "refund", -refund.amount);
    }
    if (!dispute) return;
    dispute.kind = "chargeback";
    if (dispute.status !== "won")
      this.#recordMovement(payment, "dispute", -dispute.amount);
  }

  #recordMovement(
    { id, account, currency }: Payment,
    kind: Movement["kind"],
    amount: number,
    fee = 0,
  ): void {
    this.funds.move({ account, kind, amount, fee, currency, paymentRef: id });
  }

  #now(): string {
    return this.#context.clock().toISOString();
  }

  #emit(type: string, { id, reference, account }: Payment): SandboxEvent {
    return this.#context.emit(type, { payment: id, reference, account });
  }
}
