/** Refunds that the provider could not send. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { bank, refundsPending } from "../accounts.ts";
import { credit, debit, postEntry } from "../ledger.ts";
import { RefundNotFailedError } from "../payments/errors.ts";
import { publishRefunded } from "../payments/facts.ts";
import { type PaymentDoc, type RefundDoc, viewRefund } from "../payments/model.ts";
import { PAYMENTS, REFUNDS, refunds } from "../payments/repository.ts";
import { refundJob } from "../payments/send-refund.ts";
import { entryOf } from "../payments/settle.ts";
import { publishIntervention } from "./intervention.ts";

export const listAllRefunds = implement("billing.listAllRefunds", ({ params, store }) =>
  findPage(
    refunds(store.db),
    params.status === undefined ? {} : { status: params.status },
    params,
    viewRefund,
  ),
);

/** @throws NotFoundError, PreconditionFailedError, RefundNotFailedError */
async function failedOne(
  tx: Tx<"billing">,
  id: string,
  ifMatch: number | undefined,
): Promise<{ refund: RefundDoc; payment: PaymentDoc }> {
  const refund = await tx.collection<RefundDoc>(REFUNDS).findOne({ _id: id });
  const payment =
    refund &&
    (await tx.collection<PaymentDoc>(PAYMENTS).findOne({ _id: refund.paymentId }));
  if (!payment) throw new NotFoundError("The refund");
  checkVersion(refund, ifMatch);
  if (refund.status !== "failed") throw new RefundNotFailedError(refund.status);
  return { refund, payment };
}

/** Updates a refund, clearing the provider's reference and error from the failed attempt. */
async function changed(
  tx: Tx<"billing">,
  before: RefundDoc,
  changes: Pick<RefundDoc, "status"> & Partial<RefundDoc>,
): Promise<RefundDoc> {
  const after = {
    ...before,
    ...changes,
    failure: null,
    ref: null,
    version: before.version + 1,
    updatedAt: tx.now,
  };
  const { _id, ...fields } = after;
  await tx.collection<RefundDoc>(REFUNDS).updateOne({ _id }, { $set: fields });
  return after;
}

/** Starts a new attempt, which has a new idempotency key at the provider. */
export async function sendAgain(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  failed: RefundDoc,
): Promise<RefundDoc> {
  const after = await changed(tx, failed, {
    status: "pending",
    attempt: failed.attempt + 1,
  });
  await tx.reschedule(refundJob(payment, after));
  return after;
}

export const retryRefund = implement(
  "billing.retryRefund",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const { refund, payment } = await failedOne(tx, params.id, ifMatch);
      const after = await sendAgain(tx, payment, refund);
      const { id: refundId, reason } = params;
      publishIntervention(tx, payment, {
        step: "refund_sent_again",
        actorId: actor.userId,
        reason,
        refundId,
      });
      return viewRefund(after);
    }),
);

/** Records that the refund was paid from the building's bank account. */
export const settleRefund = implement(
  "billing.settleRefund",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const { refund, payment } = await failedOne(tx, params.id, ifMatch);
      const after = await changed(tx, refund, { status: "succeeded" });
      const { _id: refundId, amount } = refund;
      const lines = [
        debit(refundsPending, amount),
        credit(bank(payment.buildingId), amount),
      ];
      await postEntry(tx, entryOf(payment, `refund.paid_otherwise/${refundId}`, lines));
      publishRefunded(tx, payment, after);
      const { reason } = params;
      publishIntervention(tx, payment, {
        step: "refund_paid_otherwise",
        actorId: actor.userId,
        reason,
        refundId,
      });
      return viewRefund(after);
    }),
);
