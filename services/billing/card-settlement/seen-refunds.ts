/** Brings a payment's refunds into line with those that its provider shows. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { save } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { madeBefore, type SeenRefund } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { recordRefund, restOf } from "./refund.ts";
import { settleRefund } from "./settle-refund.ts";

/** @returns the updated payment */
export async function settleRefunds(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  seen: readonly SeenRefund[],
): Promise<PaymentDoc> {
  if (seen.length === 0 || payment.status !== "succeeded") return payment;
  const loadKnown = () => refunds(tx).find({ paymentId: payment._id }).toArray();
  for (const { _id, ref, status, attempt } of await loadKnown()) {
    const there =
      ref === null && status === "pending"
        ? madeBefore(seen, { refundId: _id, attempt })
        : seen.find((one) => one.ref === ref);
    if (there && (there.status !== status || ref === null))
      await settleRefund(tx, _id, there);
  }
  const known = await loadKnown();
  // One of our own refunds has an unbooked part if it was reduced while its request was on the way.
  const unbooked = seen
    .filter(
      ({ refundId }) => refundId === null || known.some(({ _id }) => _id === refundId),
    )
    .map((made) => ({
      ...made,
      amount: known.reduce(
        (rest, { ref, amount }) => (ref === made.ref ? rest - amount : rest),
        made.amount,
      ),
    }))
    .filter(({ status, amount }) => status !== "failed" && amount > 0);
  for (const made of unbooked) await adopt(tx, payment._id, made);
  if (unbooked.length === 0) return payment;
  return (await payments(tx).findOne({ _id: payment._id })) ?? payment;
}

/**
 * Books a refund that was made in the provider's dashboard. It first pays our failed and waiting refunds, whose amounts
 * are already reserved. If it does not fit into the payment, it is left to the reconciliation.
 */
async function adopt(
  tx: Tx<"billing">,
  paymentId: string,
  made: SeenRefund,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  if (!payment) return;
  const unsent = await refunds(tx)
    .find({ paymentId, $or: [{ status: "failed" }, { status: "pending", ref: null }] })
    .sort({ amount: -1 })
    .toArray();
  // Refunds that it can pay in full come first.
  unsent.sort((a, b) => Number(a.amount > made.amount) - Number(b.amount > made.amount));
  let amount = made.amount;
  const parts = new Map<RefundDoc, number>();
  for (const refund of unsent) {
    const { status, createdAt, decidedAt = createdAt } = refund;
    // An earlier refund from the dashboard had another cause, so it comes on top as far as the payment allows.
    const isEarlier = status === "pending" && (made.at ?? tx.now) < decidedAt;
    const part = Math.min(refund.amount, isEarlier ? amount - restOf(payment) : amount);
    if (part <= 0) continue;
    parts.set(refund, part);
    amount -= part;
  }
  if (amount > restOf(payment)) return;
  for (const [refund, part] of parts)
    await settleRefund(tx, await splitOff(tx, refund, part), made);
  if (amount === 0) return;
  const asked = {
    key: `provider/${made.ref}`,
    amount,
    reason: "goodwill" as const,
    note: "Made in the payment provider's dashboard.",
    decidedAt: made.at,
  };
  const { refund } = await recordRefund(tx, payment, asked, "pending");
  await settleRefund(tx, refund._id, made);
}

/**
 * Makes a part of an unsent refund a pending refund of its own, so that the original sends only the rest. The whole
 * amount already has its ledger entry and its credit note. @returns the id of the part
 */
async function splitOff(
  tx: Tx<"billing">,
  refund: RefundDoc,
  amount: number,
): Promise<string> {
  const attempt = refund.attempt + 1;
  const pending = { status: "pending" as const, ref: null, failure: null, attempt };
  if (amount === refund.amount) return (await save(tx, refunds, refund, pending))._id;
  await save(tx, refunds, refund, { amount: refund.amount - amount, attempt });
  const _id = newId();
  const key = `${refund.key}/${_id}`;
  await refunds(tx).insertOne({
    ...refund,
    ...pending,
    _id,
    key,
    amount,
    splitFrom: refund.splitFrom ?? refund._id,
  });
  return _id;
}
