import { checkVersion, ForbiddenError, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { findPage } from "#shared/mongo/find-page";
import { viewRefund } from "../../../documents/card-payments/model.ts";
import {
  buildVisibilityFilter,
  findPayment,
  payments,
  refunds,
} from "../../../documents/card-payments/repository.ts";
import { requestManualRefund } from "../manual-refund.ts";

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
        return viewRefund(
          await requestManualRefund(tx, payment, { key, ...refundParams }),
        );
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

export const listFailedRefunds = implement(
  "billing.listFailedRefunds",
  async ({ params, actor, store: { db } }) => {
    const { buildingId, subjectId, payerId } = params;
    const visibilityFilter = buildVisibilityFilter(actor, buildingId);
    const status = "failed" as const;
    // A refund does not name its payer. Few refunds have failed at any time, so the search begins with them.
    const paymentIds = await refunds(db).distinct("paymentId", {
      status,
      ...(subjectId && { "subject.id": subjectId }),
    });
    const $in = await payments(db).distinct("_id", {
      $and: [visibilityFilter, { _id: { $in: paymentIds }, ...(payerId && { payerId }) }],
    });
    return findPage(refunds(db), { status, paymentId: { $in } }, params, viewRefund);
  },
);
