import type { Tx } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import { postEarningRefund } from "./entries.ts";
import { computeNetEarning, deductRefunds } from "./model.ts";
import { earnings } from "./repository.ts";

export async function reduceEarning(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  refund: RefundDoc,
): Promise<void> {
  const before = await earnings(tx).findOne({ paymentId: payment._id });
  const after = before && deductRefunds(before, payment, tx.now);
  if (!after || after === before) return;
  const refundedAmounts = {
    amount: before.amount - after.amount,
    commission: before.commission - after.commission,
  };
  const debt = before.status === "paid_out" && {
    overpaid: (before.overpaid ?? 0) + computeNetEarning(refundedAmounts),
  };
  await overwrite(tx, earnings, { ...after, ...debt });
  const { _id: jobId, title, providerUserId: userId, buildingId, currency } = after;
  const amounts = {
    amount: refundedAmounts.amount,
    net: computeNetEarning(after),
    ...debt,
  };
  const details = {
    ...(after.startsAt && { startsAt: after.startsAt }),
    ...(refund.key.startsWith("job/") && { isDecided: true }),
  };
  tx.publish(
    "earning.reduced",
    { jobId, title, userId, buildingId, currency, ...amounts, ...details },
    { aggregateId: jobId },
  );
  if (before.status !== "payable" && before.status !== "paid_out") return;
  await postEarningRefund(tx, before, refundedAmounts, refund._id);
}
