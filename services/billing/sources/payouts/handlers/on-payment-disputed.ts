import type { HandlersOf } from "#backbone";
import { earnings } from "../repository.ts";

export const onPaymentDisputed = {
  /** Copies the dispute's status to the job's earning, so that payout runs skip the earning while the dispute is open. */
  "payment.disputed": async ({ payload: { paymentId, status: dispute } }, tx) => {
    await earnings(tx).updateOne({ paymentId }, { $set: { dispute, updatedAt: tx.now } });
  },
} satisfies HandlersOf<"billing">;
