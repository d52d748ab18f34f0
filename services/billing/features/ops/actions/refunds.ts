/** The operators' actions for refunds: listing them, and resolving those that the payment provider could not send. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { bank, refundsPending } from "../../../books/ledger/accounts.ts";
import { buildCardEntry } from "../../../books/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../../books/ledger/postings.ts";
import { RefundNotFailedError } from "../../../documents/card-payments/errors.ts";
import { publishRefunded } from "../../../documents/card-payments/events.ts";
import {
  type PaymentDoc,
  type RefundDoc,
  viewRefund,
} from "../../../documents/card-payments/model.ts";
import { payments, refunds } from "../../../documents/card-payments/repository.ts";
import { buildListFilter } from "../filters.ts";
import { publishIntervention } from "../intervention.ts";
import { resendRefund, updateFailedRefund } from "../refunds.ts";

/** Returns the field `warning` for a failed refund of this payment, if a dispute may give the payer the same money. */
function warnOfDispute({ _id, dispute, chargeback }: PaymentDoc): { warning?: string } {
  if (dispute === "opened")
    return {
      warning:
        "The payment is disputed. If the payer wins, a refund by bank pays them twice, so wait for the decision.",
    };
  // A lost dispute stays booked as a loss until the next poll offsets the failed refund.
  return chargeback?.writtenOff
    ? {
        warning: `The payer has got this money through a dispute. Don't pay it by bank, but run "billing look ${_id}".`,
      }
    : {};
}

export const listAllRefunds = implement(
  "billing.listAllRefunds",
  async ({ params, store: { db } }) => {
    const page = await findPage(refunds(db), buildListFilter(params), params, viewRefund);
    const $in = page.items.flatMap(({ status, paymentId }) =>
      status === "failed" ? paymentId : [],
    );
    const affectedPayments = await payments(db).find({ _id: { $in } }).toArray();
    const items = page.items.map((refund) => {
      const payment = affectedPayments.find(({ _id }) => _id === refund.paymentId);
      return payment && refund.status === "failed"
        ? { ...refund, ...warnOfDispute(payment) }
        : refund;
    });
    return { ...page, items };
  },
);

/**
 * Loads a failed refund with its payment, and checks the refund's version against the `If-Match` header.
 * @throws NotFoundError, VersionMismatchError, RefundNotFailedError
 */
async function loadFailedRefund(
  tx: Tx<"billing">,
  id: string,
  ifMatch: number | undefined,
): Promise<{ refund: RefundDoc; payment: PaymentDoc }> {
  const refund = await refunds(tx).findOne({ _id: id });
  const payment = refund && (await payments(tx).findOne({ _id: refund.paymentId }));
  if (!payment) throw new NotFoundError("The refund");
  checkVersion(refund, ifMatch);
  if (refund.status !== "failed") throw new RefundNotFailedError(refund.status);
  return { refund, payment };
}

export const retryRefund = implement(
  "billing.retryRefund",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const { refund, payment } = await loadFailedRefund(tx, params.id, ifMatch);
      const updatedRefund = await resendRefund(tx, payment, refund);
      const { id: refundId, reason } = params;
      publishIntervention(tx, payment, {
        step: "refund_sent_again",
        actorId: actor.userId,
        reason,
        refundId,
      });
      return viewRefund(updatedRefund);
    }),
);

/** Records that a failed refund was paid from the building's bank account instead. */
export const settleRefund = implement(
  "billing.settleRefund",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const { refund, payment } = await loadFailedRefund(tx, params.id, ifMatch);
      const updatedRefund = await updateFailedRefund(tx, refund, { status: "succeeded" });
      const { _id: refundId, amount } = refund;
      const lines = [
        debit(refundsPending, amount),
        credit(bank(payment.buildingId), amount),
      ];
      await postEntry(
        tx,
        buildCardEntry(payment, `refund.paid_otherwise/${refundId}`, lines),
      );
      publishRefunded(tx, payment, updatedRefund, { isByBank: true });
      const { reason } = params;
      publishIntervention(tx, payment, {
        step: "refund_paid_otherwise",
        actorId: actor.userId,
        reason,
        refundId,
      });
      return { ...viewRefund(updatedRefund), ...warnOfDispute(payment) };
    }),
);
