import { implement } from "../../../../mixins/domain/implement.ts";
import { isManagerOf } from "../../../../mixins/kit/actor.ts";
import { checkVersion } from "../../../../mixins/kit/check-version.ts";
import { ForbiddenError, NotFoundError } from "../../../../mixins/kit/errors.ts";
import { newId } from "../../../../mixins/kit/ids.ts";
import { Serial } from "../../../../mixins/kit/serial.ts";
import { findPage } from "../../../../mixins/mongo/find-page.ts";
import { type PaymentDoc, viewRefund } from "../model.ts";
import { claimRefund } from "../refund.ts";
import { findPayment, PAYMENTS, refunds } from "../repository.ts";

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
        const payment = await tx.collection<PaymentDoc>(PAYMENTS).findOne({ _id: id });
        if (!payment) throw new NotFoundError("The payment");
        checkVersion(payment, ifMatch);
        return viewRefund(await claimRefund(tx, payment, { key, ...asked }));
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
