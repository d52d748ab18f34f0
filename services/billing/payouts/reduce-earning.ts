import type { Tx } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { postEarningRefund } from "./entries.ts";
import { deductRefunds } from "./model.ts";
import { earnings } from "./repository.ts";

export async function reduceEarning(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  refund: RefundDoc,
): Promise<void> {
  const before = await earnings(tx).findOne({ paymentId: payment._id });
  const after = before && deductRefunds(before, payment, tx.now);
  if (!after || after === before) return;
  await overwrite(tx, earnings, after);
  if (before.status !== "payable" && before.status !== "paid_out") return;
  const refundedAmounts = {
    amount: before.amount - after.amount,
    commission: before.commission - after.commission,
  };
  await postEarningRefund(tx, before, refundedAmounts, refund._id);
}
