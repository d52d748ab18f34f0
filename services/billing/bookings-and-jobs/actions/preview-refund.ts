import { ForbiddenError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPayment } from "../../card-payments/repository.ts";
import { isKept, loadRefunds, loadUses, sumMissing } from "../refund-due.ts";

export const previewRefund = implement(
  "billing.previewRefund",
  async ({ params, actor, store, call }) => {
    const payment = await findPayment(store.db, params.id, actor);
    const { buildingId, status, subject } = payment;
    if (!isManagerOf(actor, buildingId))
      throw new ForbiddenError("Only the building's managers pay back.");
    const made = await loadRefunds(store.db, payment);
    const [use] =
      status === "succeeded" && subject.type !== "invoice"
        ? await loadUses(call, subject.type, [payment])
        : [];
    return {
      promised: use && !isKept(payment, use, made) ? sumMissing(payment, use, made) : 0,
      underWay: made.reduce(
        (sum, { status, amount }) => (status === "succeeded" ? sum : sum + amount),
        0,
      ),
    };
  },
);
