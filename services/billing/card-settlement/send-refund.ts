/** Sends a refund through the provider. */
import { type JobKind, type Settle, untilDone } from "#backbone";
import { ProviderRefusedError } from "../card-payments/errors.ts";
import { lookAt } from "../card-payments/look.ts";
import type { RefundOutcome } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { settleRefunds } from "./seen-refunds.ts";
import {
  refundJob,
  SEND_REFUND,
  type SendRefundData,
  settleRefund,
} from "./settle-refund.ts";

function toFailure(error: unknown): RefundOutcome {
  if (!(error instanceof ProviderRefusedError)) throw error;
  return { ref: "", status: "failed", failure: error.message };
}

export const sendRefund: JobKind<"billing", SendRefundData> = {
  kind: SEND_REFUND,
  run: async ({ data: { refundId } }, { store, deps }): Promise<Settle<"billing">> => {
    const pending = { _id: refundId, status: "pending" as const, ref: null };
    const queued = await refunds(store.db).findOne(pending);
    const payment =
      queued && (await payments(store.db).findOne({ _id: queued.paymentId }));
    if (!payment?.provider) return async () => {};
    const { name, ref, account } = payment.provider;
    const provider = deps.providerOf(name);
    // A refund from the dashboard may pay a part of this one. Its webhook can still be queued, so the provider is asked.
    const seen = await provider.read(ref, account).catch(toFailure);
    if ("refunds" in seen && seen.refunds.some(({ refundId }) => refundId === null))
      await store.inTransaction((tx) => settleRefunds(tx, payment, seen.refunds));
    const refund = await refunds(store.db).findOne(pending);
    if (!refund) return async () => {};
    const { amount, currency, attempt } = refund;
    const key = `refund/${refundId}/${attempt}`;
    const sent = await provider
      .refund({ ref, account, amount, currency, key, refundId, attempt })
      .catch(toFailure);
    return async (tx) => {
      // If a refund from the dashboard has changed this one during the request, the response is about an earlier amount.
      const isCurrent = await refunds(tx).findOne({ _id: refundId, attempt });
      if (isCurrent) await settleRefund(tx, refundId, sent);
      else await tx.reschedule(refundJob(payment, refund));
      // It may have been refused because somebody was faster in the provider's dashboard.
      if (!isCurrent || sent.ref === "") await tx.reschedule(lookAt(payment, tx.now));
    };
  },
  ...untilDone,
};
