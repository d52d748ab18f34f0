import type { HandlersOf } from "#backbone";
import type { EarningDoc } from "../model.ts";
import { EARNINGS } from "../repository.ts";

export const onPaymentDisputed = {
  /** A disputed payment is not paid out. */
  "payment.disputed": async ({ payload: { paymentId, status: dispute } }, tx) => {
    await tx
      .collection<EarningDoc>(EARNINGS)
      .updateOne({ paymentId }, { $set: { dispute, updatedAt: tx.now } });
  },
} satisfies HandlersOf<"billing">;
