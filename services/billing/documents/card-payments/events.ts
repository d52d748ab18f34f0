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

const toPaymentFields = ({
  _id,
  subject,
  payerId,
  buildingId,
  amount,
  currency,
}: PaymentDoc) => ({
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
    { ...toPaymentFields(payment), expiresAt: payment.expiresAt?.toISOString() ?? null },
    aggregateOf(payment),
  );

export const publishSucceeded = (tx: Tx<"billing">, payment: PaymentDoc, paidAt: Date) =>
  tx.publish(
    "payment.succeeded",
    { ...toPaymentFields(payment), paidAt: paidAt.toISOString() },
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
      ...toPaymentFields(payment),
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
    { ...toPaymentFields(payment), amount, status, kind },
    aggregateOf(payment),
  );

/**
 * Publishes `payment.returned` if the payer's bank has taken money back, or `payment.reinstated` if the bank has undone
 * that.
 * @param amount positive for money taken back, negative for money given back to the building
 */
export function publishReturned(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
  kind: DisputeKind,
): void {
  const payload = { ...toPaymentFields(payment), amount: Math.abs(amount) };
  if (amount > 0)
    tx.publish("payment.returned", { ...payload, kind }, aggregateOf(payment));
  if (amount < 0) tx.publish("payment.reinstated", payload, aggregateOf(payment));
}

/**
 * The prefixes of the idempotency keys of refunds that result from cancelling a booking or marketplace job. The
 * cancellation's own event has already announced such a refund, so `refund.issued` marks it with `isPromised`.
 */
const PROMISED_KEY_PREFIXES = ["booking/", "job/"];

/** Publishes `refund.issued`. The event's `amount` is the amount of the refund, not of the payment. */
export const publishRefunded = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  { _id, amount, reason, key }: RefundDoc,
  options: { isByBank?: true } = {},
) =>
  tx.publish(
    "refund.issued",
    {
      ...toPaymentFields(payment),
      refundId: _id,
      amount,
      reason,
      ...options,
      ...(PROMISED_KEY_PREFIXES.some((prefix) => key.startsWith(prefix)) && {
        isPromised: true,
      }),
    },
    aggregateOf(payment),
  );

export const publishRefundFailed = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  { _id, amount }: RefundDoc,
) =>
  tx.publish(
    "refund.failed",
    { ...toPaymentFields(payment), refundId: _id, amount },
    aggregateOf(payment),
  );
