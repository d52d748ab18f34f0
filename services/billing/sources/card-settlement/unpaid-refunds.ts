/** Counts other money towards the refunds that have not reached the payer, so that these are not paid twice. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { save } from "#shared/mongo/save";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import { refunds } from "../../documents/card-payments/repository.ts";
import { buildRefundJob } from "./settle-refund.ts";

/** Loads the refunds that have failed, or that the payment provider has not accepted yet, the largest first. */
export const loadUnsentRefunds = (
  tx: Tx<"billing">,
  paymentId: string,
): Promise<RefundDoc[]> =>
  refunds(tx)
    .find({ paymentId, $or: [{ status: "failed" }, { status: "pending", ref: null }] })
    .sort({ amount: -1 })
    .toArray();

/** Schedules the jobs for the refunds that have waited for the decision of a dispute. */
export async function sendWaitingRefunds(
  tx: Tx<"billing">,
  payment: PaymentDoc,
): Promise<void> {
  for (const refund of await loadUnsentRefunds(tx, payment._id))
    if (refund.status === "pending") await tx.schedule(buildRefundJob(payment, refund));
}

/**
 * Splits an unsent refund in two: a new pending refund of `amount`, and the original with the rest. If `amount` is the
 * whole refund, the original is reset to pending instead. No new ledger entry or credit note is needed, because those
 * of the original refund cover both parts.
 * @returns the refund that now has `amount`
 */
export async function splitRefund(
  tx: Tx<"billing">,
  refund: RefundDoc,
  amount: number,
): Promise<RefundDoc> {
  const attempt = refund.attempt + 1;
  const pendingFields = { status: "pending" as const, ref: null, failure: null, attempt };
  if (amount === refund.amount) return save(tx, refunds, refund, pendingFields);
  await save(tx, refunds, refund, { amount: refund.amount - amount, attempt });
  const _id = newId();
  const part = {
    ...refund,
    ...pendingFields,
    _id,
    key: `${refund.key}/${_id}`,
    amount,
    splitFrom: refund.splitFrom ?? refund._id,
  };
  await refunds(tx).insertOne(part);
  return part;
}

/**
 * Marks unsent refunds as paid by a lost dispute, up to `maxAmount`. The caller posts the ledger entry.
 * @returns the amount of the refunds that no longer need to be sent
 */
export async function offsetUnsentRefunds(
  tx: Tx<"billing">,
  paymentId: string,
  maxAmount: number,
): Promise<number> {
  let offset = 0;
  for (const refund of await loadUnsentRefunds(tx, paymentId)) {
    const amount = Math.min(refund.amount, maxAmount - offset);
    if (amount <= 0) break;
    const part = await splitRefund(tx, refund, amount);
    await save(tx, refunds, part, { status: "succeeded", isOffset: true });
    offset += amount;
  }
  return offset;
}
