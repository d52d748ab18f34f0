/** Schedules the sending of a refund, and records the result. */
import type { NewJob, Tx } from "#backbone";
import { later } from "#backbone/basics";
import { publishRefunded } from "../card-payments/events.ts";
import { causeOf, lookAt, PROVIDER_LANE } from "../card-payments/look.ts";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import type { RefundOutcome } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { refundsPending } from "../ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";

export interface SendRefundData {
  refundId: string;
}
export const SEND_REFUND = "send-refund";

export const refundJob = (
  payment: PaymentDoc,
  { _id }: RefundDoc,
): NewJob<SendRefundData> => ({
  kind: SEND_REFUND,
  key: _id,
  lane: PROVIDER_LANE,
  data: { refundId: _id },
  cause: causeOf(payment),
});

/** Records a refund's status. This can also happen after success, because banks may return a refund. */
export async function settleRefund(
  tx: Tx<"billing">,
  refundId: string,
  sent: RefundOutcome,
): Promise<void> {
  const before = await refunds(tx).findOne({ _id: refundId });
  const payment = before && (await payments(tx).findOne({ _id: before.paymentId }));
  if (!payment?.provider || !before) return;
  const { _id, amount, attempt, version, status } = before;
  const hasChanged = sent.status !== status && status !== "failed";
  const changes = {
    ref: sent.ref || before.ref,
    status: sent.status,
    failure: sent.failure,
    updatedAt: tx.now,
  };
  if (hasChanged || before.ref === null)
    await refunds(tx).updateOne({ _id }, { $set: { ...changes, version: version + 1 } });
  // Poll later, since no webhook may announce its completion.
  if (sent.status === "pending")
    return tx.schedule(lookAt(payment, later(tx.now, 3_600_000)));
  if (!hasChanged) return;
  const clearing = getClearingAccount(payment.provider);
  if (sent.status === "succeeded") {
    const lines = [debit(refundsPending, amount), credit(clearing, amount)];
    const cause = `refund.succeeded/${_id}/${attempt}`;
    await postEntry(tx, buildCardEntry(payment, cause, lines, sent.at));
    publishRefunded(tx, payment, before);
  } else if (status === "succeeded") {
    const lines = [debit(clearing, amount), credit(refundsPending, amount)];
    await postEntry(
      tx,
      buildCardEntry(payment, `refund.returned/${_id}/${attempt}`, lines),
    );
  }
}
