import type { HandlersOf } from "#backbone";
import { earnings } from "../repository.ts";

export const onPaymentDisputed = {
  /** A disputed payment is not paid out. */
  "payment.disputed": async ({ payload: { paymentId, status: dispute } }, tx) => {
    await earnings(tx).updateOne({ paymentId }, { $set: { dispute, updatedAt: tx.now } });
  },
} satisfies HandlersOf<"billing">;
