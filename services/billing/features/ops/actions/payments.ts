/** Operator actions for stuck payments. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { DbOrTx } from "#shared/mongo/collection";
import { findPage } from "#shared/mongo/find-page";
import type { PaymentUse } from "#shared/payment-use";
import { hasFinalStatus } from "../../../documents/card-payments/decisions.ts";
import {
  AlreadyPaidError,
  NoRefundDueError,
  PaymentEndedError,
  PaymentUnconfirmedError,
} from "../../../documents/card-payments/errors.ts";
import { type PaymentDoc, viewPayment } from "../../../documents/card-payments/model.ts";
import { buildPollJob } from "../../../documents/card-payments/poll-job.ts";
import { payments } from "../../../documents/card-payments/repository.ts";
import { markWithdrawn } from "../../../documents/card-payments/withdraw.ts";
import {
  computeMissingRefund,
  finalizePaymentUse,
  isKeptByOperator,
  loadRefunds,
  sendMissingRefund,
} from "../../../sources/bookings-and-jobs/refund-due.ts";
import { recordRefundPaidOtherwise } from "../../../sources/card-settlement/refund.ts";
import { earnings } from "../../../sources/payouts/repository.ts";
import { buildListFilter } from "../filters.ts";
import { publishIntervention } from "../intervention.ts";
import { lacksEarning, recordPayoutByHand } from "../missing-earning.ts";
import {
  buildStuckFilter,
  describeWhyStuck,
  isListedAsStuck,
  loadPollJobs,
} from "../stuck.ts";

export const listStuckPayments = implement(
  "billing.listStuckPayments",
  async ({ params, store, now }) => {
    const { items, nextCursor } = await findPage(
      payments(store.db),
      { $and: [buildStuckFilter(now), buildListFilter(params)] },
      params,
      (payment) => payment,
    );
    const pollJobs = await loadPollJobs(store.db, items);
    return {
      items: items.map((payment) => {
        const pollJob = pollJobs.get(payment._id);
        const nextLookAt = pollJob?.dueAt.toISOString() ?? null;
        return {
          payment: viewPayment(payment),
          reason: describeWhyStuck(payment, pollJob),
          nextLookAt,
        };
      }),
      nextCursor,
    };
  },
);

/**
 * Loads a payment, and checks its version against the `If-Match` header.
 * @throws NotFoundError, VersionMismatchError
 */
async function loadPayment(
  source: DbOrTx,
  id: string,
  ifMatch: number | undefined,
): Promise<PaymentDoc> {
  const payment = await payments(source).findOne({ _id: id });
  if (!payment) throw new NotFoundError("The payment");
  checkVersion(payment, ifMatch);
  return payment;
}

export const lookAtPayment = implement(
  "billing.lookAtPayment",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const payment = await loadPayment(tx, params.id, ifMatch);
      await tx.reschedule(buildPollJob(payment, tx.now));
      publishIntervention(tx, payment, {
        step: "payment_looked_at",
        actorId: actor.userId,
        reason: params.reason,
      });
      return viewPayment(payment);
    }),
);

export const cancelPayment = implement(
  "billing.cancelPayment",
  ({ params, actor, store, ifMatch }) =>
    store.inTransaction(async (tx) => {
      const payment = await loadPayment(tx, params.id, ifMatch);
      if (payment.status === "succeeded") throw new AlreadyPaidError();
      if (hasFinalStatus(payment)) throw new PaymentEndedError(payment.status);
      await markWithdrawn(tx, payment);
      publishIntervention(tx, payment, {
        step: "payment_cancelled",
        actorId: actor.userId,
        reason: params.reason,
      });
      return viewPayment(payment);
    }),
);

/**
 * Records that the payer's missing refund or the service provider's missing earning was paid in another way. If both
 * are missing, the refund is meant. The earning is meant only once the check has listed the payment again, so that a
 * repeated request doesn't mark the provider as paid.
 * @throws NoRefundDueError if neither is missing
 */
async function recordPaidOtherwise(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  missingAmount: number,
  isRefundDecided: boolean,
): Promise<void> {
  const { _id, isProviderPaidByHand, isAccountedFor } = payment;
  const isAboutRefund = missingAmount > 0 || isRefundDecided;
  const isAboutEarning =
    !isProviderPaidByHand &&
    (!isAboutRefund || (isAccountedFor && isListedAsStuck(payment, tx.now))) &&
    lacksEarning(payment, paymentUse, await earnings(tx).findOne({ paymentId: _id }));
  if (!isAboutEarning && !isAboutRefund) throw new NoRefundDueError();
  if (isAboutEarning) await recordPayoutByHand(tx, payment, paymentUse);
  else if (!isRefundDecided) await recordRefundPaidOtherwise(tx, payment, missingAmount);
  await payments(tx).updateOne(
    { _id },
    isAboutEarning
      ? { $set: { isProviderPaidByHand: true }, $unset: { unhonoured: "" } }
      : {
          $set: { isAccountedFor: true, isKept: true },
          $unset: { unhonoured: "", promised: "" },
        },
  );
}

export const resolvePayment = implement(
  "billing.resolvePayment",
  async ({ params: { id, outcome, reason }, actor, store, call, ifMatch }) => {
    const paymentUse = await finalizePaymentUse(
      call,
      await loadPayment(store.db, id, ifMatch),
    );
    if (paymentUse?.bought === "pending") throw new PaymentUnconfirmedError();
    return store.inTransaction(async (tx) => {
      const payment = await loadPayment(tx, id, ifMatch);
      if (!paymentUse) throw new NoRefundDueError();
      const existingRefunds = await loadRefunds(tx, payment);
      const missingAmount = computeMissingRefund(payment, paymentUse, existingRefunds);
      const isDecided = isKeptByOperator(payment, paymentUse, existingRefunds);
      if (outcome === "kept")
        await recordPaidOtherwise(tx, payment, paymentUse, missingAmount, isDecided);
      else if (missingAmount > 0 && !isDecided)
        await sendMissingRefund(tx, payment, paymentUse);
      else throw new NoRefundDueError();
      publishIntervention(tx, payment, {
        step: "payment_looked_at",
        outcome,
        actorId: actor.userId,
        reason,
      });
      return viewPayment(await loadPayment(tx, id, undefined));
    });
  },
);
