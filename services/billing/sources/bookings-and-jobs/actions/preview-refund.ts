import { ForbiddenError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { computeRefundableAmount } from "../../../documents/card-payments/model.ts";
import { findPayment } from "../../../documents/card-payments/repository.ts";
import { computeNewAmount } from "../../card-settlement/manual-refund.ts";
import { previewEffect } from "../../card-settlement/refund-effect.ts";
import { computeNetEarning } from "../../payouts/model.ts";
import { earnings } from "../../payouts/repository.ts";
import {
  computeMissingRefund,
  isKeptByOperator,
  loadPaymentUses,
  loadRefunds,
} from "../refund-due.ts";

export const previewRefund = implement(
  "billing.previewRefund",
  async ({ params, actor, store, call }) => {
    const payment = await findPayment(store.db, params.id, actor);
    const { buildingId, status, subject } = payment;
    if (!isManagerOf(actor, buildingId))
      throw new ForbiddenError("Only the building's managers pay back.");
    const existingRefunds = await loadRefunds(store.db, payment);
    const [paymentUse] =
      status === "succeeded" && subject.type !== "invoice"
        ? await loadPaymentUses(call, subject.type, [payment])
        : [];
    const earning = await earnings(store.db).findOne({ paymentId: payment._id });
    const { amount, reason = "error" } = params;
    const refund = amount && {
      reason,
      amount: Math.min(
        computeNewAmount(payment, existingRefunds, { key: "", amount, reason }),
        computeRefundableAmount(payment),
      ),
    };
    return {
      ...(await store.inTransaction((tx) =>
        previewEffect(tx, payment, refund || undefined),
      )),
      promised:
        paymentUse && !isKeptByOperator(payment, paymentUse, existingRefunds)
          ? computeMissingRefund(payment, paymentUse, existingRefunds)
          : 0,
      underWay: existingRefunds.reduce(
        (sum, { status, amount }) => (status === "succeeded" ? sum : sum + amount),
        0,
      ),
      ...(earning?.status === "paid_out" && { paidOut: computeNetEarning(earning) }),
      ...(earning?.overpaid && { overpaid: earning.overpaid }),
    };
  },
);
