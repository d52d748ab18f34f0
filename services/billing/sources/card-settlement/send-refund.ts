/** The background job that sends a refund through the payment provider. */
import { type JobKind, type Settle, untilDone } from "#backbone";
import { ProviderRefusedError } from "../../documents/card-payments/errors.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { buildPollJob } from "../../documents/card-payments/poll-job.ts";
import type {
  RefundOutcome,
  RemoteDispute,
} from "../../documents/card-payments/provider.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { isWithheld } from "./refund.ts";
import {
  buildRefundJob,
  recordRefundOutcome,
  SEND_REFUND_JOB_KIND,
  type SendRefundData,
} from "./settle-refund.ts";
import { syncRefunds } from "./sync-refunds.ts";

function toFailure(error: unknown): RefundOutcome {
  if (!(error instanceof ProviderRefusedError)) throw error;
  return { ref: "", status: "failed", failure: error.message };
}

/** Returns whether a dispute is withholding the money, or was lost without billing having booked that yet. */
function awaitsDispute(payment: PaymentDoc, dispute: RemoteDispute | null): boolean {
  if (isWithheld(payment)) return true;
  if (!dispute || dispute.kind === "inquiry") return false;
  return dispute.status !== "won" && payment.dispute !== "lost";
}

export const sendRefundJob: JobKind<"billing", SendRefundData> = {
  kind: SEND_REFUND_JOB_KIND,
  run: async ({ data: { refundId } }, { store, deps }): Promise<Settle<"billing">> => {
    const pendingFilter = { _id: refundId, status: "pending" as const, ref: null };
    const queuedRefund = await refunds(store.db).findOne(pendingFilter);
    const payment =
      queuedRefund && (await payments(store.db).findOne({ _id: queuedRefund.paymentId }));
    if (!payment?.provider) return async () => {};
    const { name, ref, account } = payment.provider;
    const provider = deps.providerOf(name);
    // Somebody may have refunded part of this money by hand in the provider's dashboard, and billing may not have
    // processed that webhook yet. So the provider's refunds are fetched and booked first, which may reduce the amount
    // left to send.
    const remotePayment = await provider.read(ref, account).catch(toFailure);
    if (
      "refunds" in remotePayment &&
      remotePayment.refunds.some(({ refundId }) => refundId === null)
    )
      await store.inTransaction((tx) => syncRefunds(tx, payment, remotePayment.refunds));
    // While the payer's bank holds the money, a refund could pay them twice. The poll books the dispute, and schedules
    // this job again after the decision.
    if (awaitsDispute(payment, "dispute" in remotePayment ? remotePayment.dispute : null))
      return (tx) => tx.reschedule(buildPollJob(payment, tx.now));
    const refund = await refunds(store.db).findOne(pendingFilter);
    if (!refund) return async () => {};
    const { amount, currency, attempt } = refund;
    const key = `refund/${refundId}/${attempt}`;
    const outcome = await provider
      .refund({ ref, account, amount, currency, key, refundId, attempt })
      .catch(toFailure);
    return async (tx) => {
      // Check that the stored refund is unchanged. If a manual refund in the provider's dashboard was booked during the
      // request, the stored amount was reduced and `attempt` was incremented. The provider's response is then outdated,
      // so the job is rescheduled instead.
      const isCurrent = await refunds(tx).findOne({ _id: refundId, attempt });
      if (isCurrent) await recordRefundOutcome(tx, refundId, outcome);
      else await tx.reschedule(buildRefundJob(payment, refund));
      // The payment is also polled after a failure, because the payer may have got the money through the provider's
      // dashboard or a lost dispute.
      if (!isCurrent || outcome.status === "failed")
        await tx.reschedule(buildPollJob(payment, tx.now));
    };
  },
  ...untilDone,
};
