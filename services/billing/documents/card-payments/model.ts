/** The stored types of online payments and refunds, and pure functions for them. */
import type { Static } from "typebox";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import {
  type DisputeKindSchema,
  type DisputeStatusSchema,
  type FailureCodeSchema,
  PaymentSchema,
  type PaymentStatusSchema,
  type ProviderNameSchema,
  type RefundReasonSchema,
  RefundSchema,
  type RefundStatusSchema,
  type SubjectSchema,
} from "./schemas.ts";

export type PaymentSubject = Static<typeof SubjectSchema>;
export type PaymentStatus = Static<typeof PaymentStatusSchema>;
export type RefundStatus = Static<typeof RefundStatusSchema>;
export type RefundReason = Static<typeof RefundReasonSchema>;
export type DisputeStatus = Static<typeof DisputeStatusSchema>;
export type DisputeKind = Static<typeof DisputeKindSchema>;
export type ProviderName = Static<typeof ProviderNameSchema>;

export type FailureCode = Static<typeof FailureCodeSchema>;

/**
 * Identifies an account at a payment provider. `account` is the id of a connected account (Stripe Connect), and is
 * absent for the installation's own account.
 */
export interface ProviderAccount {
  name: ProviderName;
  account?: string | undefined;
}

export interface Failure {
  code: FailureCode;
  reason: string;
}

/**
 * How billing books the money that the payer's bank has taken back in a dispute. The part that the payer owes again is
 * in the payment's `returnedAmount`, and the other two parts are here. Amounts are in minor units.
 */
export interface Chargeback {
  kind: DisputeKind;
  /**
   * The part that counts as a refund which the payer was entitled to, for example after a cancellation. Billing doesn't
   * send that refund, because the bank has already returned the money.
   */
  offset: number;
  /**
   * The part that billing had refunded before the bank took it back. The payer has got it twice, so it is booked as the
   * building's loss.
   */
  writtenOff: number;
}

export interface PaymentDoc extends ResourceDoc {
  subject: PaymentSubject;
  /** The payer's user id, or null if the payer has deleted their user account. */
  payerId: string | null;
  /** The id of the payer's ledger account. It is kept after the user is deleted, but then identifies nobody. */
  account: string;
  buildingId: string;
  amount: number;
  currency: string;
  status: PaymentStatus;
  /**
   * The key of what is paid for, such as `booking/<id>`. It has a unique index, so while it is set, no second payment
   * can be created for the same booking, quote or invoice.
   */
  holds?: string;
  /** The sum of all refunds in minor units, including refunds that are not sent yet. It never exceeds `amount`. */
  refundedAmount: number;
  dispute: DisputeStatus | null;
  /** The amount that the payer's bank disputes, in minor units. */
  disputedAmount?: number;
  /**
   * The amount that the payer's bank has taken back in a lost dispute, and that the payer owes again. Together with
   * `refundedAmount`, it never exceeds `amount`.
   */
  returnedAmount?: number;
  /** How a dispute is booked. */
  chargeback?: Chargeback;
  /**
   * A refund that is owed for a cancellation, but postponed until the open dispute is decided. It has the refund's
   * idempotency key, and its amount in minor units.
   */
  promised?: { key: string; amount: number };
  failure: Failure | null;
  expiresAt: Date | null;
  paidAt: Date | null;
  /**
   * The payment provider's account that receives the money, and the provider's id for the payment (`ref`). Null until
   * the payer starts paying.
   */
  provider: (ProviderAccount & { ref: string }) | null;
  /**
   * Set if the money will be transferred to a service provider's connected account. The payment then goes to the
   * installation's own account, from which transfers are made.
   */
  isForTransfer?: true;
  /**
   * Set when billing has stopped asking for this payment, for example because the booking was cancelled. The next poll
   * then cancels the payment, unless it has succeeded or is `processing`.
   */
  withdrawn?: true;
  /**
   * Marks a successful payment that may be stuck, for example because its booking is neither confirmed nor refunded.
   * After two minutes, operators see the payment in their list of stuck payments.
   */
  unhonoured?: { since: Date; reason: string };
  /**
   * Set when the job `check-payments` can stop checking this payment's refunds: either no further refund can become
   * due, or an operator has recorded that the refund was paid another way.
   */
  isAccountedFor?: true;
  /** Set after `isAccountedFor`, when `check-payments` has found that the marketplace job's earning is not missing. */
  isEarningChecked?: true;
  /** Set if an operator has recorded that the refund was paid another way. Read it with `isKeptByOperator`. */
  isKept?: true;
  /**
   * Set if billing lacked the earning for this payment's marketplace job, and an operator has said that the service
   * provider was paid in another way. A refund that becomes due later is still sent.
   */
  isProviderPaidByHand?: true;
  /** The correlation id of the request that created the payment. Later events of the payment carry it too. */
  correlationId: string | null;
}

export interface RefundDoc extends ResourceDoc {
  paymentId: string;
  /** The unique idempotency key. It names the refund's cause, such as `job/<job id>` for a cancelled job. */
  key: string;
  subject: PaymentSubject;
  buildingId: string;
  amount: number;
  currency: string;
  status: RefundStatus;
  /** The attempt number, which is part of the idempotency key sent to the provider. */
  attempt: number;
  /** The payment provider's id for the refund. Null if the provider has not accepted the refund. */
  ref: string | null;
  reason: RefundReason;
  note: string | null;
  failure: string | null;
  /**
   * When the refund was decided: the time of the cancellation, or of the refund in the payment provider's dashboard. If
   * it is absent, `createdAt` applies.
   */
  decidedAt?: Date;
  /**
   * The id of the original refund, if this refund was split off from it. That happens when other money, such as a
   * refund in the payment provider's dashboard, covers only a part of an unsent refund.
   */
  splitFrom?: string;
  /**
   * The part of a cancellation's pending refund that managers have also asked for by hand, in minor units. Each part
   * stands in for only one such request.
   */
  claimedAmount?: number;
  /** Set while a lost dispute has given the payer this refund's money, so that the refund is not sent. */
  isOffset?: true;
}

/** A request for payment: who must pay which amount, for what, and until when. */
export interface Charge {
  subject: PaymentSubject;
  payerId: string;
  buildingId: string;
  amount: number;
  currency: string;
  expiresAt: Date | null;
  isForTransfer?: true;
}

export const toSubjectKey = ({ type, id }: PaymentSubject): string => `${type}/${id}`;

export const newPayment = (
  id: string,
  charge: Charge,
  correlationId: string | null,
  now: Date,
): PaymentDoc => ({
  _id: id,
  ...charge,
  account: charge.payerId,
  status: "initiated",
  holds: toSubjectKey(charge.subject),
  refundedAmount: 0,
  dispute: null,
  failure: null,
  paidAt: null,
  provider: null,
  correlationId,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/**
 * Returns how much of a payment can still be refunded, in minor units. This excludes earlier refunds, and money that
 * the payer's bank has taken back.
 */
export const computeRefundableAmount = ({
  amount,
  refundedAmount,
  returnedAmount = 0,
}: Pick<PaymentDoc, "amount" | "refundedAmount" | "returnedAmount">): number =>
  amount - refundedAmount - returnedAmount;

/**
 * Returns whether the actor may see the payment. Payers see their own payments, and managers see those of their
 * buildings. Other staff have no access to financial data.
 */
export const canSee = (
  actor: Actor,
  { payerId, buildingId }: Pick<PaymentDoc, "payerId" | "buildingId">,
): boolean => payerId === actor.userId || isManagerOf(actor, buildingId);

export const viewPayment = viewOf(PaymentSchema);

export const viewRefund = viewOf(RefundSchema);
