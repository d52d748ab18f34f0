/** Brings a payment's refunds into line with those that its provider shows. */
import type { Tx } from "#backbone";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { madeBefore, type SeenRefund } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { recordRefund, restOf } from "./refund.ts";
import { settleRefund } from "./send-refund.ts";

/** @returns the updated payment */
export async function settleRefunds(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  seen: readonly SeenRefund[],
): Promise<PaymentDoc> {
  if (seen.length === 0 || payment.status !== "succeeded") return payment;
  const known = await refunds(tx).find({ paymentId: payment._id }).toArray();
  for (const { _id, ref, status, attempt } of known) {
    const there =
      ref === null && status === "pending"
        ? madeBefore(seen, { refundId: _id, attempt })
        : seen.find((one) => one.ref === ref);
    if (there && there.status !== status) await settleRefund(tx, _id, there);
  }
  const foreign = seen.filter(
    ({ ref, refundId, status }) =>
      refundId === null && status !== "failed" && !known.some((one) => one.ref === ref),
  );
  for (const one of foreign) await adopt(tx, payment._id, one);
  if (foreign.length === 0) return payment;
  return (await payments(tx).findOne({ _id: payment._id })) ?? payment;
}

/**
 * Books a refund that was made in the provider's dashboard. It first replaces failed refunds, whose amounts are still
 * reserved. If it does not fit into the payment, it is left to the reconciliation.
 */
async function adopt(
  tx: Tx<"billing">,
  paymentId: string,
  made: SeenRefund,
): Promise<void> {
  const payment = await payments(tx).findOne({ _id: paymentId });
  const failed = await refunds(tx)
    .find({ paymentId, status: "failed" }, { sort: { amount: -1 } })
    .toArray();
  let amount = made.amount;
  const replaced: RefundDoc[] = [];
  for (const one of failed) {
    if (one.amount > amount) continue;
    amount -= one.amount;
    replaced.push(one);
  }
  if (!payment || amount > restOf(payment)) return;
  for (const { _id } of replaced) {
    const again = { status: "pending" as const, ref: null };
    await refunds(tx).updateOne({ _id }, { $set: again, $inc: { attempt: 1 } });
    await settleRefund(tx, _id, made);
  }
  if (amount === 0) return;
  const asked = {
    key: `provider/${made.ref}`,
    amount,
    reason: "goodwill" as const,
    note: "Made in the payment provider's dashboard.",
  };
  const { refund } = await recordRefund(tx, payment, asked, "pending");
  await settleRefund(tx, refund._id, made);
}
