/**
 * Withdraws a request for payment, so that the next poll cancels the payment. If the payer is paying at that moment,
 * the payment may still succeed. The money is then refunded, or kept as the payer's credit.
 */
import type { Tx } from "#backbone";
import { hasFinalStatus } from "./decisions.ts";
import type { PaymentDoc } from "./model.ts";
import { buildPollJob } from "./poll-job.ts";
import { payments } from "./repository.ts";

export async function withdrawPayment(
  tx: Tx<"billing">,
  subjectKey: string,
): Promise<void> {
  const payment = await payments(tx).findOne({ holds: subjectKey });
  if (payment && !hasFinalStatus(payment)) await markWithdrawn(tx, payment);
}

export async function markWithdrawn(
  tx: Tx<"billing">,
  payment: PaymentDoc,
): Promise<void> {
  await payments(tx).updateOne({ _id: payment._id }, { $set: { withdrawn: true } });
  await tx.reschedule(buildPollJob(payment, tx.now));
}
