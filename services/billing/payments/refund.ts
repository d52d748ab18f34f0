/** A refund first reserves its amount on the payment document, so that the same money can't be refunded twice. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { receivable, refundsPending } from "../accounts.ts";
import { credit, debit, postEntry } from "../ledger.ts";
import { onRefunded } from "../on-paid.ts";
import {
  NothingToRefundError,
  PaymentDisputedError,
  RefundTooHighError,
} from "./errors.ts";
import type { PaymentDoc, RefundDoc, RefundReason } from "./model.ts";
import { PAYMENTS, REFUNDS } from "./repository.ts";
import { refundJob } from "./send-refund.ts";
import { entryOf, savePayment } from "./settle.ts";

export interface RefundAsked {
  /** The idempotency key, which names what caused the refund. */
  key: string;
  /** Minor units; default: all that is left. */
  amount?: number | undefined;
  reason: RefundReason;
  note?: string | undefined;
}

/** What has not been claimed by a refund yet, minor units. Pure. */
export const restOf = ({
  amount,
  refundedAmount,
}: Pick<PaymentDoc, "amount" | "refundedAmount">): number => amount - refundedAmount;

/** Pure. @throws NothingToRefundError, PaymentDisputedError, RefundTooHighError */
export function newRefund(
  id: string,
  payment: PaymentDoc,
  asked: RefundAsked,
  now: Date,
): RefundDoc {
  const { _id: paymentId, status, dispute, subject, buildingId, currency } = payment;
  if (status !== "succeeded") throw new NothingToRefundError(status);
  if (dispute === "opened") throw new PaymentDisputedError();
  const rest = restOf(payment);
  const { key, amount = rest, reason, note = null } = asked;
  if (amount > rest || rest === 0)
    throw new RefundTooHighError({ amount: rest, currency });
  return {
    _id: id,
    paymentId,
    key,
    subject,
    buildingId,
    amount,
    currency,
    reason,
    note,
    status: "pending",
    attempt: 1,
    ref: null,
    failure: null,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/** @returns the new refund, or the existing one with the same key @throws the errors of `newRefund` */
export async function claimRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  asked: RefundAsked,
): Promise<RefundDoc> {
  const known = await tx.collection<RefundDoc>(REFUNDS).findOne({ key: asked.key });
  if (known) return known;
  const refund = newRefund(newId(), payment, asked, tx.now);
  await acceptRefund(tx, payment, refund);
  await tx.schedule(refundJob(payment, refund));
  return refund;
}

/** Reserves the refund's amount and posts it as a liability. */
export async function acceptRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  refund: RefundDoc,
): Promise<PaymentDoc> {
  const { _id, amount } = refund;
  const after = {
    ...payment,
    refundedAmount: payment.refundedAmount + amount,
    version: payment.version + 1,
    updatedAt: tx.now,
  };
  await savePayment(tx, after);
  await tx.collection<RefundDoc>(REFUNDS).insertOne(refund);
  const lines = [
    debit(receivable(payment.account), amount),
    credit(refundsPending, amount),
  ];
  await postEntry(tx, entryOf(payment, `refund.accepted/${_id}`, lines));
  await onRefunded(tx, after, refund);
  return after;
}

/**
 * Refunds a promised amount, capped at what has not been refunded yet. During a dispute the payer already has the
 * money, so the refund is deferred and made only if the building wins.
 */
export async function refundAsPromised(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  key: string,
  promised: number,
): Promise<void> {
  const amount = Math.min(promised, restOf(payment));
  if (amount === 0) return;
  if (payment.dispute === "opened")
    await tx
      .collection<PaymentDoc>(PAYMENTS)
      .updateOne({ _id: payment._id }, { $set: { promised: { key, amount } } });
  else await claimRefund(tx, payment, { key, amount, reason: "cancellation" });
}
