/** A refund first reserves its amount on the payment document, so that the same money can't be refunded twice. */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { revise } from "#shared/revise";
import {
  NothingToRefundError,
  PaymentDisputedError,
  RefundTooHighError,
} from "../card-payments/errors.ts";
import type { PaymentDoc, RefundDoc, RefundReason } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { receivable, refundsPending } from "../ledger/accounts.ts";
import { buildCardEntry } from "../ledger/card-entries.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";
import { reduceEarning } from "../payouts/reduce-earning.ts";
import { creditJob } from "./credit-refund.ts";
import { returnCard } from "./payer-items.ts";
import { savePayment } from "./settle.ts";
import { refundJob } from "./settle-refund.ts";

export interface RefundParams {
  /** The idempotency key, which names what caused the refund. */
  key: string;
  /** Minor units; default: all that is left. */
  amount?: number | undefined;
  reason: RefundReason;
  note?: string | undefined;
  decidedAt?: Date | undefined;
}

/** What has neither been claimed by a refund nor taken back by the payer's bank, minor units. Pure. */
export const restOf = ({
  amount,
  refundedAmount,
  returnedAmount = 0,
}: Pick<PaymentDoc, "amount" | "refundedAmount" | "returnedAmount">): number =>
  amount - refundedAmount - returnedAmount;

/** The payer's bank holds the money. It does not during an inquiry, which a refund can settle. */
const isWithheld = ({ dispute, chargeback }: PaymentDoc): boolean =>
  dispute === "opened" && chargeback?.kind !== "inquiry";

/** Pure. @throws NothingToRefundError, PaymentDisputedError, RefundTooHighError */
export function newRefund(
  id: string,
  payment: PaymentDoc,
  asked: RefundParams,
  now: Date,
): RefundDoc {
  const { _id: paymentId, status, subject, buildingId, currency } = payment;
  if (status !== "succeeded") throw new NothingToRefundError(status);
  if (isWithheld(payment)) throw new PaymentDisputedError();
  const rest = restOf(payment);
  const { key, amount = rest, reason, note = null, decidedAt } = asked;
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
    ...(decidedAt && { decidedAt }),
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/** @returns the new refund, or the existing one with the same key @throws the errors of `newRefund` */
export async function claimRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  asked: RefundParams,
): Promise<RefundDoc> {
  const known = await refunds(tx).findOne({ key: asked.key });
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
  const after = revise(payment, tx.now, {
    refundedAmount: payment.refundedAmount + amount,
  });
  await savePayment(tx, after);
  await refunds(tx).insertOne(refund);
  const lines = [
    debit(receivable(payment.account), amount),
    credit(refundsPending, amount),
  ];
  await postEntry(tx, buildCardEntry(payment, `refund.accepted/${_id}`, lines));
  await tx.schedule(creditJob(after, refund));
  await reduceEarning(tx, after, refund);
  return after;
}

/** Records a refund that needs no sending, which is possible during a dispute too. */
export async function recordRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  asked: RefundParams,
  status: RefundDoc["status"],
): Promise<{ payment: PaymentDoc; refund: RefundDoc }> {
  const refund = {
    ...newRefund(newId(), { ...payment, dispute: null }, asked, tx.now),
    status,
  };
  return { payment: await acceptRefund(tx, payment, refund), refund };
}

/** How the keys of refunds end for which a lost dispute stands in. */
export const OFFSET = "/offset";

/** The payer has the money from their bank already, so the refund only cancels what they owe for it. */
async function offsetRefund(
  tx: Tx<"billing">,
  before: PaymentDoc,
  key: string,
  amount: number,
): Promise<PaymentDoc> {
  const { chargeback, returnedAmount = 0 } = before;
  if (!chargeback || amount === 0) return before;
  const freed = {
    ...before,
    returnedAmount: returnedAmount - amount,
    chargeback: { ...chargeback, offset: chargeback.offset + amount },
  };
  const lines = [
    debit(refundsPending, amount),
    credit(receivable(before.account), amount),
  ];
  await postEntry(tx, buildCardEntry(freed, `refund.offset/${key}`, lines));
  await returnCard(tx, freed, -amount);
  const asked = { key: key + OFFSET, amount, reason: "cancellation" as const };
  return (await recordRefund(tx, freed, asked, "succeeded")).payment;
}

/**
 * Refunds a promised amount, capped at what has not been refunded yet. During a dispute the payer already has the
 * money, so the refund waits for the decision.
 */
export async function refundAsPromised(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  key: string,
  promised: number,
  decidedAt?: Date,
): Promise<void> {
  const amount = Math.min(promised, payment.amount - payment.refundedAmount);
  const keys = { key: { $in: [key, key + OFFSET] } };
  if (amount === 0 || (await refunds(tx).findOne(keys))) return;
  if (isWithheld(payment)) {
    await payments(tx).updateOne(
      { _id: payment._id },
      { $set: { promised: { key, amount } } },
    );
    return;
  }
  const offset = Math.min(amount, payment.returnedAmount ?? 0);
  const after = await offsetRefund(tx, payment, key, offset);
  if (amount > offset)
    await claimRefund(tx, after, {
      key,
      amount: amount - offset,
      reason: "cancellation",
      decidedAt,
    });
}
