/** Builds the job that sends a refund, and records the result that the payment provider reports. */
import type { NewJob, Tx } from "#backbone";
import { later } from "#backbone/basics";
import { refundsPending } from "../../books/ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import {
  publishRefunded,
  publishRefundFailed,
} from "../../documents/card-payments/events.ts";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import {
  buildJobCause,
  buildPollJob,
  PROVIDER_LANE,
} from "../../documents/card-payments/poll-job.ts";
import type { RefundOutcome } from "../../documents/card-payments/provider.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";

export interface SendRefundData {
  refundId: string;
}
export const SEND_REFUND_JOB_KIND = "send-refund";

export const buildRefundJob = (
  payment: PaymentDoc,
  { _id }: RefundDoc,
): NewJob<SendRefundData> => ({
  kind: SEND_REFUND_JOB_KIND,
  key: _id,
  lane: PROVIDER_LANE,
  data: { refundId: _id },
  cause: buildJobCause(payment),
});

/**
 * Stores the status that the payment provider reports for a refund, and posts it in the ledger. A successful refund can
 * still change to failed, because the payer's bank may return the money.
 */
export async function recordRefundOutcome(
  tx: Tx<"billing">,
  refundId: string,
  outcome: RefundOutcome,
): Promise<void> {
  const storedRefund = await refunds(tx).findOne({ _id: refundId });
  const payment =
    storedRefund && (await payments(tx).findOne({ _id: storedRefund.paymentId }));
  if (!payment?.provider || !storedRefund) return;
  const { _id, amount, attempt, version, status } = storedRefund;
  const hasChanged = outcome.status !== status && status !== "failed";
  const changes = {
    ref: outcome.ref || storedRefund.ref,
    status: outcome.status,
    failure: outcome.failure,
    updatedAt: tx.now,
  };
  if (hasChanged || storedRefund.ref === null)
    await refunds(tx).updateOne({ _id }, { $set: { ...changes, version: version + 1 } });
  // Poll the payment in an hour, in case no webhook reports the refund's completion. If a poll is already scheduled,
  // its time is kept.
  if (outcome.status === "pending")
    return tx.schedule(buildPollJob(payment, later(tx.now, 3_600_000)));
  if (!hasChanged) return;
  if (outcome.status === "failed") publishRefundFailed(tx, payment, storedRefund);
  const clearingAccount = getClearingAccount(payment.provider);
  if (outcome.status === "succeeded") {
    const lines = [debit(refundsPending, amount), credit(clearingAccount, amount)];
    const cause = `refund.succeeded/${_id}/${attempt}`;
    await postEntry(tx, buildCardEntry(payment, cause, lines, outcome.at));
    publishRefunded(tx, payment, storedRefund);
  } else if (status === "succeeded") {
    const lines = [debit(clearingAccount, amount), credit(refundsPending, amount)];
    await postEntry(
      tx,
      buildCardEntry(payment, `refund.returned/${_id}/${attempt}`, lines),
    );
  }
}
