/** Operator actions for stuck payments. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { isOver } from "../../card-payments/decisions.ts";
import { AlreadyPaidError, PaymentEndedError } from "../../card-payments/errors.ts";
import { lookAt } from "../../card-payments/look.ts";
import { type PaymentDoc, viewPayment } from "../../card-payments/model.ts";
import { payments } from "../../card-payments/repository.ts";
import { withdraw } from "../../card-payments/withdraw.ts";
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
  tx: Tx<"billing">,
  id: string,
  ifMatch: number | undefined,
): Promise<PaymentDoc> {
  const payment = await payments(tx).findOne({ _id: id });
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
