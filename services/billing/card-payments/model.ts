/** Payments: types and decisions. Pure. */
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

export type Subject = Static<typeof SubjectSchema>;
export type PaymentStatus = Static<typeof PaymentStatusSchema>;
export type RefundStatus = Static<typeof RefundStatusSchema>;
export type RefundReason = Static<typeof RefundReasonSchema>;
export type DisputeStatus = Static<typeof DisputeStatusSchema>;
export type DisputeKind = Static<typeof DisputeKindSchema>;
export type ProviderName = Static<typeof ProviderNameSchema>;

export type FailureCode = Static<typeof FailureCodeSchema>;

/** An account at a payment provider: a connected one or, without `account`, the installation's own. */
export interface Purse {
  name: ProviderName;
  account?: string | undefined;
}

export interface Failure {
  code: FailureCode;
  reason: string;
}

/** Where the money that a payer's bank has taken is booked, beside `returnedAmount`. Minor units. */
export interface Chargeback {
  kind: DisputeKind;
  /** It stands in for refunds that were promised. */
  offset: number;
  /** The payer had it refunded before, so it is the building's loss. */
  writtenOff: number;
}

export interface PaymentDoc extends ResourceDoc {
  subject: Subject;
  /** null: a former resident. */
  payerId: string | null;
  /** The payer's ledger account. It is kept after the user is deleted, but no longer identifies anyone. */
  account: string;
  buildingId: string;
  amount: number;
  currency: string;
  status: PaymentStatus;
  /** The subject's `{type}/{id}`. While it is set, a unique index prevents another payment for that subject. */
  holds?: string;
  /** Minor units reserved by refunds, whether sent or not. It never exceeds `amount`. */
  refundedAmount: number;
  dispute: DisputeStatus | null;
  /** What the payer's bank disputes, minor units. */
  disputedAmount?: number;
  /** What it has taken for good, and the payer owes again. With `refundedAmount` it never exceeds `amount`. */
  returnedAmount?: number;
  /** Absent in disputes from earlier releases, which booked a lost one as a refund. */
  chargeback?: Chargeback;
  /** A refund that waits for the end of the dispute: its key, and minor units. */
  promised?: { key: string; amount: number };
  failure: Failure | null;
  expiresAt: Date | null;
  paidAt: Date | null;
  /** The provider and its id for the payment; null until the payer starts paying. */
  provider: (Purse & { ref: string }) | null;
  /** The money goes on to a service provider's connected account, so the installation's own account takes it. */
  isForTransfer?: true;
  /** The request for payment was withdrawn. */
  withdrawn?: true;
  /** A successful payment for a booking or job that is not known to have bought it or to be refunded. */
  unhonoured?: { since: Date; reason: string };
  /** Its use is final, or an operator has decided to keep the money, so it is not checked any more. */
  isAccountedFor?: true;
  /** An operator has decided to keep the money, so no promised refund is sent. Release 1.6.0 sets only `isAccountedFor`. */
  isKept?: true;
  /** Links later steps to the originating request in the event log. */
  correlationId: string | null;
}

export interface RefundDoc extends ResourceDoc {
  paymentId: string;
  /** The unique idempotency key, which names what caused the refund. */
  key: string;
  subject: Subject;
  buildingId: string;
  amount: number;
  currency: string;
  status: RefundStatus;
  /** The attempt number, which is part of the idempotency key sent to the provider. */
  attempt: number;
  /** The provider's id for the refund. */
  ref: string | null;
  reason: RefundReason;
  note: string | null;
  failure: string | null;
  /** When the refund was promised by a cancellation, or made in the provider's dashboard. Absent: at `createdAt`. */
  decidedAt?: Date;
  /** The refund from which this part was split off, because the part was paid in the provider's dashboard. */
  splitFrom?: string;
}

/** Who is asked to pay, for what, and until when. */
export interface Charge {
  subject: Subject;
  payerId: string;
  buildingId: string;
  amount: number;
  currency: string;
  expiresAt: Date | null;
  isForTransfer?: true;
}

export const holdOf = ({ type, id }: Subject): string => `${type}/${id}`;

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
  holds: holdOf(charge.subject),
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

/** Payers see their own payments, managers those of their buildings. The staff role gives no access to financial data. */
export const canSee = (
  actor: Actor,
  { payerId, buildingId }: Pick<PaymentDoc, "payerId" | "buildingId">,
): boolean => payerId === actor.userId || isManagerOf(actor, buildingId);

export const viewPayment = viewOf(PaymentSchema);

export const viewRefund = viewOf(RefundSchema);
