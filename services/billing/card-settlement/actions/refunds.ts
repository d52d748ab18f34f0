import { checkVersion, ForbiddenError, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { findPage } from "#shared/mongo/find-page";
import { publishCorrection } from "../../basics/audit.ts";
import { viewRefund } from "../../card-payments/model.ts";
import { findPayment, payments, refunds } from "../../card-payments/repository.ts";
import { requestManualRefund } from "../unpaid-refunds.ts";

const paymentQueue = new KeyedQueue();

export const createRefund = implement(
  "billing.createRefund",
  async ({ params, actor, ifMatch, store }) => {
    const { id, ...refundParams } = params;
    const { buildingId } = await findPayment(store.db, id, actor);
    if (!isManagerOf(actor, buildingId))
      throw new ForbiddenError("Only the building's managers pay back.");
    const key = `manager/${newId()}`;
    // Within this process, the refunds of one payment run one after the other, so each sees the amount that is left.
    // Across processes, MongoDB's write conflicts ensure the same.
    return paymentQueue.run(id, () =>
      store.inTransaction(async (tx) => {
        const payment = await payments(tx).findOne({ _id: id });
        if (!payment) throw new NotFoundError("The payment");
        checkVersion(payment, ifMatch);
        const refund = await requestManualRefund(tx, payment, { key, ...refundParams });
        publishCorrection(tx, "payment_refunded", payment, {
          amount: params.amount ?? refund.amount,
          currency: refund.currency,
        });
        return viewRefund(refund);
      }),
    );
  },
);

export const listRefunds = implement(
  "billing.listRefunds",
  async ({ params, actor, store }) => {
    const { _id: paymentId } = await findPayment(store.db, params.id, actor);
    return findPage(refunds(store.db), { paymentId }, params, viewRefund);
  },
);
