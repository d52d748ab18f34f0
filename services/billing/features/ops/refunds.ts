/** Retries or updates a refund that has failed. */
import type { Tx } from "#backbone";
import { save } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import { refunds } from "../../documents/card-payments/repository.ts";
import { buildRefundJob } from "../../sources/card-settlement/settle-refund.ts";

/** Updates a refund, clearing the provider's reference and error from the failed attempt. */
export async function updateFailedRefund(
  tx: Tx<"billing">,
  before: RefundDoc,
  changes: Pick<RefundDoc, "status"> & Partial<RefundDoc>,
): Promise<RefundDoc> {
  return save(tx, refunds, before, {
    ...changes,
    failure: null,
    ref: null,
    claimedAmount: 0,
  });
}

/**
 * Schedules a new attempt to send a failed refund. The attempt has a new idempotency key, so the payment provider
 * doesn't repeat the old failure.
 */
export async function resendRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  failedRefund: RefundDoc,
): Promise<RefundDoc> {
  const after = await updateFailedRefund(tx, failedRefund, {
    status: "pending",
    attempt: failedRefund.attempt + 1,
  });
  await tx.reschedule(buildRefundJob(payment, after));
  return after;
}
