import { checkVersion, ForbiddenError, NotFoundError, newId } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { Serial } from "#shared/flow/serial";
import { findPage } from "#shared/mongo/find-page";
import { publishCorrection } from "../../basics/audit.ts";
import { viewRefund } from "../../card-payments/model.ts";
import { findPayment, payments, refunds } from "../../card-payments/repository.ts";
import { claimRefund } from "../refund.ts";

const serial = new Serial();

export const createRefund = implement(
  "billing.createRefund",
  async ({ params, actor, ifMatch, store }) => {
    const { id, ...asked } = params;
    const { buildingId } = await findPayment(store.db, id, actor);
    if (!isManagerOf(actor, buildingId))
      throw new ForbiddenError("Only the building's managers pay back.");
    const key = `manager/${newId()}`;
    // Refunds of one payment are serialized, so each sees the current remainder. Across processes, write conflicts
    // ensure that.
    return serial.run(id, () =>
      store.inTransaction(async (tx) => {
        const payment = await payments(tx).findOne({ _id: id });
        if (!payment) throw new NotFoundError("The payment");
        checkVersion(payment, ifMatch);
        const refund = await claimRefund(tx, payment, { key, ...asked });
        const { amount, currency } = refund;
        publishCorrection(tx, "payment_refunded", payment, { amount, currency });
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
