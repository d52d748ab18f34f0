/** Updates billing's refunds of a payment to match the refunds that the payment provider reports. */
import type { Tx } from "#backbone";
import {
  computeRefundableAmount,
  type PaymentDoc,
  type RefundDoc,
} from "../../documents/card-payments/model.ts";
import {
  findEarlierRefund,
  type RemoteRefund,
} from "../../documents/card-payments/provider.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { recordRefund } from "./refund.ts";
import { recordRefundOutcome } from "./settle-refund.ts";
import { loadUnsentRefunds, splitRefund } from "./unpaid-refunds.ts";

/**
 * Updates the status of billing's refunds from the provider's list, and books the refunds that billing doesn't know
 * yet.
 * @returns the updated payment
 */
export async function syncRefunds(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  remoteRefunds: readonly RemoteRefund[],
): Promise<PaymentDoc> {
  if (remoteRefunds.length === 0 || payment.status !== "succeeded") return payment;
  const loadStoredRefunds = () => refunds(tx).find({ paymentId: payment._id }).toArray();
  for (const { _id, ref, status, attempt } of await loadStoredRefunds()) {
    const remoteRefund =
      ref === null && status === "pending"
        ? findEarlierRefund(remoteRefunds, { refundId: _id, attempt })
        : remoteRefunds.find((candidate) => candidate.ref === ref);
    if (remoteRefund && (remoteRefund.status !== status || ref === null))
      await recordRefundOutcome(tx, _id, remoteRefund);
  }
  const storedRefunds = await loadStoredRefunds();
  // Find the refunded money that billing has not booked. Normally somebody has refunded it by hand in the provider's
  // dashboard. It can also be the excess of one of billing's own refunds, if billing reduced that refund while the
  // provider was already sending the original amount.
  const unbookedRefunds = remoteRefunds
    .filter(
      ({ refundId }) =>
        refundId === null || storedRefunds.some(({ _id }) => _id === refundId),
    )
    .map((remoteRefund) => ({
      ...remoteRefund,
      amount: storedRefunds.reduce(
        (unbookedAmount, { ref, amount }) =>
          ref === remoteRefund.ref ? unbookedAmount - amount : unbookedAmount,
        remoteRefund.amount,
      ),
    }))
    .filter(({ status, amount }) => status !== "failed" && amount > 0);
  for (const remoteRefund of unbookedRefunds)
    await bookDashboardRefund(tx, payment._id, remoteRefund);
  if (unbookedRefunds.length === 0) return payment;
  return (await payments(tx).findOne({ _id: payment._id })) ?? payment;
}

/**
 * Books a refund that somebody made by hand in the payment provider's dashboard. Its amount first counts towards
 * billing's own failed and unsent refunds, and the rest is stored as a new refund. If that rest exceeds what can still
 * be refunded, nothing is booked, and the reconciliation with the provider reports the difference.
 */
async function bookDashboardRefund(
  tx: Tx<"billing">,
  paymentId: string,
  remoteRefund: RemoteRefund,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (!payment) return;
  const unsentRefunds = await loadUnsentRefunds(tx, paymentId);
  // Sort first those of billing's unsent refunds whose whole amount fits into the manual refund.
  unsentRefunds.sort(
    (a, b) =>
      Number(a.amount > remoteRefund.amount) - Number(b.amount > remoteRefund.amount),
  );
  let remainingAmount = remoteRefund.amount;
  const coveredAmounts = new Map<RefundDoc, number>();
  for (const refund of unsentRefunds) {
    const { status, createdAt, decidedAt = createdAt } = refund;
    // If the manual refund was made before billing's pending refund was decided, the two have different causes, and the
    // payer should get both. The manual refund then counts towards the pending refund only by the amount by which both
    // together would exceed the payment.
    const isDashboardRefundOlder =
      status === "pending" && (remoteRefund.at ?? tx.now) < decidedAt;
    const coveredAmount = Math.min(
      refund.amount,
      isDashboardRefundOlder
        ? remainingAmount - computeRefundableAmount(payment)
        : remainingAmount,
    );
    if (coveredAmount <= 0) continue;
    coveredAmounts.set(refund, coveredAmount);
    remainingAmount -= coveredAmount;
  }
  if (remainingAmount > computeRefundableAmount(payment)) return;
  for (const [refund, coveredAmount] of coveredAmounts)
    await recordRefundOutcome(
      tx,
      (await splitRefund(tx, refund, coveredAmount))._id,
      remoteRefund,
    );
  if (remainingAmount === 0) return;
  const params = {
    key: `provider/${remoteRefund.ref}`,
    amount: remainingAmount,
    reason: "goodwill" as const,
    note: "Made in the payment provider's dashboard.",
    decidedAt: remoteRefund.at,
  };
  const { refund } = await recordRefund(tx, payment, params, "pending");
  await recordRefundOutcome(tx, refund._id, remoteRefund);
}
