/** Publishes payment events. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import type {
  DisputeKind,
  DisputeStatus,
  Failure,
  PaymentDoc,
  RefundDoc,
} from "./model.ts";

const head = ({ _id, subject, payerId, buildingId, amount, currency }: PaymentDoc) => ({
  paymentId: _id,
  subject,
  payerId,
  buildingId,
  amount,
  currency,
});

export const publishInitiated = (tx: Tx<"billing">, payment: PaymentDoc) =>
  tx.publish(
    "payment.initiated",
    { ...head(payment), expiresAt: payment.expiresAt?.toISOString() ?? null },
    aggregateOf(payment),
  );

export const publishSucceeded = (tx: Tx<"billing">, payment: PaymentDoc, paidAt: Date) =>
  tx.publish(
    "payment.succeeded",
    { ...head(payment), paidAt: paidAt.toISOString() },
    aggregateOf(payment),
  );

export const publishFailed = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  failure: Failure & { wasProcessing?: true },
) =>
  tx.publish(
    "payment.failed",
    {
      ...head(payment),
      ...failure,
      ...(payment.expiresAt && { expiresAt: payment.expiresAt.toISOString() }),
    },
    aggregateOf(payment),
  );

export const publishDisputed = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
  status: DisputeStatus,
  kind: DisputeKind,
) =>
  tx.publish(
    "payment.disputed",
    { ...head(payment), amount, status, kind },
    aggregateOf(payment),
  );

/** @param amount by how much the payer's debt has grown, or shrunk */
export function publishReturned(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
  kind: DisputeKind,
): void {
  const told = { ...head(payment), amount: Math.abs(amount) };
  if (amount > 0) tx.publish("payment.returned", { ...told, kind }, aggregateOf(payment));
  if (amount < 0) tx.publish("payment.reinstated", told, aggregateOf(payment));
}

/** How the keys of refunds begin that the end of a booking or job has caused. */
const PROMISES = ["booking/", "job/"];

/** The event's `amount` is the refund's, not the payment's. */
export const publishRefunded = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  { _id, amount, reason, key }: RefundDoc,
) =>
  tx.publish(
    "refund.issued",
    {
      ...head(payment),
      refundId: _id,
      amount,
      reason,
      ...(PROMISES.some((start) => key.startsWith(start)) && { isPromised: true }),
    },
    aggregateOf(payment),
  );
