/** Operator actions for stuck payments. */

import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { DbOrTx } from "#shared/mongo/collection";
import { findPage } from "#shared/mongo/find-page";
import {
  isKept,
  loadRefunds,
  refundDue,
  releasePayment,
  sumMissing,
} from "../../bookings-and-jobs/refund-due.ts";
import { isOver } from "../../card-payments/decisions.ts";
import {
  AlreadyPaidError,
  NoRefundDueError,
  PaymentEndedError,
  PaymentUnconfirmedError,
} from "../../card-payments/errors.ts";
import { lookAt } from "../../card-payments/look.ts";
import { type PaymentDoc, viewPayment } from "../../card-payments/model.ts";
import { payments } from "../../card-payments/repository.ts";
import { withdraw } from "../../card-payments/withdraw.ts";
import { earnings } from "../../payouts/repository.ts";
import { lacksEarning } from "../check-payments.ts";
import { filterOf } from "../filters.ts";
import { publishIntervention } from "../intervention.ts";
import { looksOf, reasonOf, stuckAt } from "../stuck.ts";

export const listStuckPayments = implement(
  "billing.listStuckPayments",
  async ({ params, store, now }) => {
    const { items, nextCursor } = await findPage(
      payments(store.db),
      { $and: [stuckAt(now), filterOf(params)] },
      params,
      (payment) => payment,
    );
    const looks = await looksOf(store.db, items);
    return {
      items: items.map((payment) => {
        const look = looks.get(payment._id);
        const nextLookAt = look?.dueAt.toISOString() ?? null;
        return {
          payment: viewPayment(payment),
          reason: reasonOf(payment, look),
          nextLookAt,
        };
      }),
      nextCursor,
    };
  },
);

/** @throws NotFoundError, PreconditionFailedError */
async function known(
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
      const payment = await known(tx, params.id, ifMatch);
      await tx.reschedule(lookAt(payment, tx.now));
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
      const payment = await known(tx, params.id, ifMatch);
      if (payment.status === "succeeded") throw new AlreadyPaidError();
      if (isOver(payment)) throw new PaymentEndedError(payment.status);
      await withdraw(tx, payment);
      publishIntervention(tx, payment, {
        step: "payment_cancelled",
        actorId: actor.userId,
        reason: params.reason,
      });
      return viewPayment(payment);
    }),
);

export const resolvePayment = implement(
  "billing.resolvePayment",
  async ({ params: { id, outcome, reason }, actor, store, call, ifMatch }) => {
    const use = await releasePayment(call, await known(store.db, id, ifMatch));
    if (use?.bought === "pending") throw new PaymentUnconfirmedError();
    return store.inTransaction(async (tx) => {
      const payment = await known(tx, id, ifMatch);
      if (!use) throw new NoRefundDueError();
      const made = await loadRefunds(tx, payment);
      const isMissing = sumMissing(payment, use, made) > 0;
      const canResolve =
        outcome === "refunded"
          ? isMissing && !isKept(payment, use, made)
          : isMissing ||
            lacksEarning(payment, use, await earnings(tx).findOne({ paymentId: id }));
      if (!canResolve) throw new NoRefundDueError();
      if (outcome === "refunded") await refundDue(tx, payment, use);
      else
        await payments(tx).updateOne(
          { _id: id },
          {
            $set: { isAccountedFor: true, isKept: true },
            $unset: { unhonoured: "", promised: "" },
          },
        );
      publishIntervention(tx, payment, {
        step: "payment_looked_at",
        outcome,
        actorId: actor.userId,
        reason,
      });
      return viewPayment(await known(tx, id, undefined));
    });
  },
);
