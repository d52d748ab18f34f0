/** Sends a refund through the provider and records the result. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { later } from "#backbone/basics";
import { ProviderRefusedError } from "../card-payments/errors.ts";
import { publishRefunded } from "../card-payments/events.ts";
import { causeOf, lookAt, PROVIDER_LANE } from "../card-payments/look.ts";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import type { RefundOutcome } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { refundsPending } from "../ledger/accounts.ts";
import { clearingOf, entryOf } from "../ledger/card-entries.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";

interface Data {
  refundId: string;
}
const KIND = "send-refund";

export const refundJob = (payment: PaymentDoc, { _id }: RefundDoc): NewJob<Data> => ({
  kind: KIND,
  key: _id,
  lane: PROVIDER_LANE,
  data: { refundId: _id },
  cause: causeOf(payment),
});

export const sendRefund: JobKind<"billing", Data> = {
  kind: KIND,
  run: async ({ data: { refundId } }, { store, deps }): Promise<Settle<"billing">> => {
    const refund = await refunds(store.db).findOne({ _id: refundId });
    const payment =
      refund && (await payments(store.db).findOne({ _id: refund.paymentId }));
    if (!payment?.provider || refund?.status !== "pending") return async () => {};
    const { name, ref, account } = payment.provider;
    const { amount, currency, attempt } = refund;
    const key = `refund/${refundId}/${attempt}`;
    const sent = await deps
      .providerOf(name)
      .refund({ ref, account, amount, currency, key, refundId, attempt })
      .catch((error: unknown): RefundOutcome => {
        if (error instanceof ProviderRefusedError)
          return { ref: "", status: "failed", failure: error.message };
        throw error;
      });
    return async (tx) => {
      await settleRefund(tx, refundId, sent);
      // It may have been refused because somebody was faster in the provider's dashboard.
      if (sent.ref === "") await tx.reschedule(lookAt(payment, tx.now));
    };
  },
  ...untilDone,
};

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
  const clearing = clearingOf(payment.provider);
  if (sent.status === "succeeded") {
    const lines = [debit(refundsPending, amount), credit(clearing, amount)];
    const cause = `refund.succeeded/${_id}/${attempt}`;
    await postEntry(tx, entryOf(payment, cause, lines, sent.at));
    publishRefunded(tx, payment, before);
  } else if (status === "succeeded") {
    const lines = [debit(clearing, amount), credit(refundsPending, amount)];
    await postEntry(tx, entryOf(payment, `refund.returned/${_id}/${attempt}`, lines));
  }
}
