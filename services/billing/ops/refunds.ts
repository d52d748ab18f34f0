/** The next step of a refund that has failed. */
import type { Tx } from "#backbone";
import { save } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { refunds } from "../card-payments/repository.ts";
import { refundJob } from "../card-settlement/settle-refund.ts";

/** Updates a refund, clearing the provider's reference and error from the failed attempt. */
export async function changed(
  tx: Tx<"billing">,
  before: RefundDoc,
  changes: Pick<RefundDoc, "status"> & Partial<RefundDoc>,
): Promise<RefundDoc> {
  return save(tx, refunds, before, { ...changes, failure: null, ref: null });
}

/** Starts a new attempt, which has a new idempotency key at the provider. */
export async function sendAgain(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  failed: RefundDoc,
): Promise<RefundDoc> {
  const after = await changed(tx, failed, {
    status: "pending",
    attempt: failed.attempt + 1,
  });
  await tx.reschedule(refundJob(payment, after));
  return after;
}
