/** Updates billing's refunds of a payment to match the refunds that the payment provider reports. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { save } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { findEarlierRefund, type RemoteRefund } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { computeRefundableAmount, recordRefund } from "./refund.ts";
import { recordRefundOutcome } from "./settle-refund.ts";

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
  // Finds refunded money that billing has not booked. It normally comes from the provider's dashboard. It can also come
  // from billing's own refund, if billing reduced the stored amount while the provider was already sending the old
  // amount.
  const unbookedRefunds = remoteRefunds
    .filter(
      ({ refundId }) =>
        refundId === null || storedRefunds.some(({ _id }) => _id === refundId),
    )
    .map((remoteRefund) => ({
      ...remoteRefund,
      amount: storedRefunds.reduce(
        (rest, { ref, amount }) => (ref === remoteRefund.ref ? rest - amount : rest),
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
 * Books a refund that was made in the payment provider's dashboard. Its amount first covers billing's failed and unsent
 * refunds, and the rest becomes a new refund. If that rest exceeds what can still be refunded, nothing is booked, and
 * the reconciliation reports the difference.
 */
async function bookDashboardRefund(
  tx: Tx<"billing">,
  paymentId: string,
  remoteRefund: RemoteRefund,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (!payment) return;
  const unsentRefunds = await refunds(tx)
    .find({ paymentId, $or: [{ status: "failed" }, { status: "pending", ref: null }] })
    .sort({ amount: -1 })
    .toArray();
  // The refunds that the dashboard refund can cover in full come first.
  unsentRefunds.sort(
    (a, b) =>
      Number(a.amount > remoteRefund.amount) - Number(b.amount > remoteRefund.amount),
  );
  let amount = remoteRefund.amount;
  const parts = new Map<RefundDoc, number>();
  for (const refund of unsentRefunds) {
    const { status, createdAt, decidedAt = createdAt } = refund;
    // A dashboard refund that is older than the pending refund had another cause, so the payer should get both. It
    // replaces the pending refund only as far as both together would exceed the payment.
    const isEarlier = status === "pending" && (remoteRefund.at ?? tx.now) < decidedAt;
    const part = Math.min(
      refund.amount,
      isEarlier ? amount - computeRefundableAmount(payment) : amount,
    );
    if (part <= 0) continue;
    parts.set(refund, part);
    amount -= part;
  }
  if (amount > computeRefundableAmount(payment)) return;
  for (const [refund, part] of parts)
    await recordRefundOutcome(tx, await splitRefund(tx, refund, part), remoteRefund);
  if (amount === 0) return;
  const params = {
    key: `provider/${remoteRefund.ref}`,
    amount,
    reason: "goodwill" as const,
    note: "Made in the payment provider's dashboard.",
    decidedAt: remoteRefund.at,
  };
  const { refund } = await recordRefund(tx, payment, params, "pending");
  await recordRefundOutcome(tx, refund._id, remoteRefund);
}

/**
 * Splits `amount` off an unsent refund as a separate pending refund, so that the original sends only the rest. If
 * `amount` is the whole refund, the original is reset to pending instead. No ledger entry or credit note is needed,
 * because the original's already cover the whole amount.
 * @returns the id of the refund that now has `amount`
 */
async function splitRefund(
  tx: Tx<"billing">,
  refund: RefundDoc,
  amount: number,
): Promise<string> {
  const attempt = refund.attempt + 1;
  const pendingFields = { status: "pending" as const, ref: null, failure: null, attempt };
  if (amount === refund.amount)
    return (await save(tx, refunds, refund, pendingFields))._id;
  await save(tx, refunds, refund, { amount: refund.amount - amount, attempt });
  const _id = newId();
  const key = `${refund.key}/${_id}`;
  await refunds(tx).insertOne({
    ...refund,
    ...pendingFields,
    _id,
    key,
    amount,
    splitFrom: refund.splitFrom ?? refund._id,
  });
  return _id;
}
