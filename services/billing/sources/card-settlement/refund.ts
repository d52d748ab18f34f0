/**
 * Creates refunds. A refund reserves its amount on the payment document before it is sent, so that the same money can't
 * be refunded twice.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { revise } from "#shared/revise";
import { outgoing, receivable, refundsPending } from "../../books/ledger/accounts.ts";
import { buildCardEntry } from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import {
  NothingToRefundError,
  PaymentDisputedError,
  RefundTooHighError,
} from "../../documents/card-payments/errors.ts";
import {
  computeRefundableAmount,
  type PaymentDoc,
  type RefundDoc,
  type RefundReason,
} from "../../documents/card-payments/model.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { reduceEarning } from "../payouts/reduce-earning.ts";
import { buildCreditJob } from "./credit-refund.ts";
import { recordCardReturn } from "./payer-items.ts";
import { savePayment } from "./settle.ts";
import { buildRefundJob } from "./settle-refund.ts";

export interface RefundParams {
  /** The idempotency key. It names the refund's cause, such as `job/<job id>` for a cancelled job. */
  key: string;
  /** The amount in minor units. Default: everything that can still be refunded. */
  amount?: number | undefined;
  reason: RefundReason;
  note?: string | undefined;
  decidedAt?: Date | undefined;
}

/**
 * Returns whether an open dispute is withholding the payment's money, which blocks refunds. If the payer's bank has
 * only asked about the payment (an inquiry), no money is withheld, and a refund is still possible.
 */
export const isWithheld = ({ dispute, chargeback }: PaymentDoc): boolean =>
  dispute === "opened" && chargeback?.kind !== "inquiry";

/**
 * Builds the document of a pending refund.
 * @throws NothingToRefundError if the payment has not succeeded
 * @throws PaymentDisputedError if an open dispute is withholding the money
 * @throws RefundTooHighError if the amount exceeds what can still be refunded
 */
export function newRefund(
  id: string,
  payment: PaymentDoc,
  params: RefundParams,
  now: Date,
): RefundDoc {
  const { _id: paymentId, status, subject, buildingId, currency } = payment;
  if (status !== "succeeded") throw new NothingToRefundError(status);
  if (isWithheld(payment)) throw new PaymentDisputedError();
  const refundableAmount = computeRefundableAmount(payment);
  const { key, amount = refundableAmount, reason, note = null, decidedAt } = params;
  if (amount > refundableAmount || refundableAmount === 0)
    throw new RefundTooHighError({ amount: refundableAmount, currency });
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

/**
 * Creates a refund, and schedules the job that sends it.
 * @returns the new refund, or the existing refund with the same key
 * @throws NothingToRefundError, PaymentDisputedError, RefundTooHighError
 */
export async function requestRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  params: RefundParams,
): Promise<RefundDoc> {
  const existingRefund = await refunds(tx).findOne({ key: params.key });
  if (existingRefund) return existingRefund;
  const refund = newRefund(newId(), payment, params, tx.now);
  await acceptRefund(tx, payment, refund);
  await tx.schedule(buildRefundJob(payment, refund));
  return refund;
}

/**
 * Stores the refund, reserves its amount on the payment, and posts it in the ledger as a liability. It also schedules
 * the credit note, and reduces the service provider's earning if there is one.
 */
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
  await tx.schedule(buildCreditJob(after, refund));
  await reduceEarning(tx, after, refund);
  return after;
}

/**
 * Records a refund that billing doesn't have to send, such as one made in the payment provider's dashboard. Unlike
 * other refunds, it is allowed during a dispute.
 */
export async function recordRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  params: RefundParams,
  status: RefundDoc["status"],
): Promise<{ payment: PaymentDoc; refund: RefundDoc }> {
  const refund = {
    ...newRefund(newId(), { ...payment, dispute: null }, params, tx.now),
    status,
  };
  return { payment: await acceptRefund(tx, payment, refund), refund };
}

/** The key suffix of a refund that is not sent, because the payer has already got the money through a lost dispute. */
export const OFFSET_KEY_SUFFIX = "/offset";

/**
 * Counts money that the payer got back through a lost dispute as a refund that they were owed. No money is sent.
 * Instead, the payer's debt from the dispute is reduced by the amount.
 */
async function replaceRefundWithChargeback(
  tx: Tx<"billing">,
  before: PaymentDoc,
  key: string,
  amount: number,
): Promise<PaymentDoc> {
  const { chargeback, returnedAmount = 0 } = before;
  if (!chargeback || amount === 0) return before;
  const updatedPayment = {
    ...before,
    returnedAmount: returnedAmount - amount,
    chargeback: { ...chargeback, offset: chargeback.offset + amount },
  };
  const lines = [
    debit(refundsPending, amount),
    credit(receivable(before.account), amount),
  ];
  await postEntry(tx, buildCardEntry(updatedPayment, `refund.offset/${key}`, lines));
  await recordCardReturn(tx, updatedPayment, -amount);
  const params = {
    key: key + OFFSET_KEY_SUFFIX,
    amount,
    reason: "cancellation" as const,
  };
  return (await recordRefund(tx, updatedPayment, params, "succeeded")).payment;
}

/**
 * Refunds an amount that the payer is owed, for example after a cancellation. The amount is capped at what has not been
 * refunded yet. If an open dispute is withholding the money, the refund is only noted in the payment's field
 * `promised`, and is made after the dispute is decided.
 */
export async function requestOwedRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  key: string,
  promisedAmount: number,
  decidedAt?: Date,
): Promise<void> {
  const amount = Math.min(promisedAmount, payment.amount - payment.refundedAmount);
  const keyFilter = { key: { $in: [key, key + OFFSET_KEY_SUFFIX] } };
  if (amount === 0 || (await refunds(tx).findOne(keyFilter))) return;
  if (isWithheld(payment)) {
    await payments(tx).updateOne(
      { _id: payment._id },
      { $set: { promised: { key, amount } } },
    );
    return;
  }
  const alreadyReturnedAmount = Math.min(amount, payment.returnedAmount ?? 0);
  const after = await replaceRefundWithChargeback(
    tx,
    payment,
    key,
    alreadyReturnedAmount,
  );
  if (amount > alreadyReturnedAmount)
    await requestRefund(tx, after, {
      key,
      amount: amount - alreadyReturnedAmount,
      reason: "cancellation",
      decidedAt,
    });
}

/**
 * Records an owed refund that the payer has got in another way, such as in cash. Money that their bank has taken back
 * counts first. The rest is credited to `outgoing` and not to `bank`, because a bank statement books a transfer or a
 * cash withdrawal as money spent. No event is published, because the payer must not be told that money is on its way.
 */
export async function recordRefundPaidOtherwise(
  tx: Tx<"billing">,
  before: PaymentDoc,
  owedAmount: number,
): Promise<void> {
  const key = `kept/${before._id}`;
  const returnedAmount = Math.min(owedAmount, before.returnedAmount ?? 0);
  const payment = await replaceRefundWithChargeback(tx, before, key, returnedAmount);
  const amount = owedAmount - returnedAmount;
  if (amount === 0) return;
  const params = { key, amount, reason: "cancellation" as const };
  const { refund } = await recordRefund(tx, payment, params, "succeeded");
  const lines = [
    debit(refundsPending, amount),
    credit(outgoing(payment.buildingId), amount),
  ];
  await postEntry(
    tx,
    buildCardEntry(payment, `refund.paid_otherwise/${refund._id}`, lines),
  );
}
