/**
 * Handles a marketplace job whose end billing has missed, so that its service provider is in no payout run. An operator
 * can pay the provider by hand, and billing then records the earning as paid out.
 */
import type { Tx } from "#backbone";
import type { PaymentUse } from "#shared/payment-use";
import { outgoing, payable } from "../../books/ledger/accounts.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { buildInvoiceJob } from "../../sources/card-settlement/invoice-payment.ts";
import { postEarning } from "../../sources/payouts/entries.ts";
import {
  computeNetEarning,
  deductRefunds,
  type EarningDoc,
} from "../../sources/payouts/model.ts";
import { earnings } from "../../sources/payouts/repository.ts";

type StoredEarning = EarningDoc | null | undefined;

/** Returns what the customer gets back. A promised refund counts even if it was paid in another way, or not yet. */
const sumRefunds = (
  { refundedAmount }: PaymentDoc,
  { refundAmount = 0 }: PaymentUse,
): number => Math.max(refundedAmount, refundAmount);

/** Returns whether a job has ended with money left for its service provider, but billing has not booked that earning. */
export const lacksEarning = (
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  earning: StoredEarning,
): boolean =>
  paymentUse.hasJobEnded === true &&
  sumRefunds(payment, paymentUse) < payment.amount &&
  (!earning || earning.status === "held" || earning.status === "stopped");

/**
 * Returns the earning of an ended job that is not recorded as paid out, with its final amounts.
 * @returns undefined if there is none, or if neither billing nor the marketplace's response has the job's data
 */
export function computeUnpaidEarning(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  storedEarning: StoredEarning,
  now: Date,
): EarningDoc | undefined {
  if (storedEarning?.status === "payable") return storedEarning;
  if (!lacksEarning(payment, paymentUse, storedEarning)) return undefined;
  const { _id: paymentId, subject, buildingId, amount, currency, dispute } = payment;
  const { jobId, job } = paymentUse;
  const rest = { amount, refundedAmount: sumRefunds(payment, paymentUse) };
  if (storedEarning) return deductRefunds(storedEarning, rest, now);
  if (!jobId || !job) return undefined;
  const earning: EarningDoc = {
    _id: jobId,
    ...job,
    quoteId: subject.id,
    paymentId,
    buildingId,
    amount,
    currency,
    dispute,
    status: "held",
    dueAt: null,
    runId: null,
    createdAt: now,
    updatedAt: now,
  };
  return deductRefunds(earning, rest, now);
}

/**
 * Books a job's earning, its invoice and its payout by hand. The earning becomes `paid_out`, so later events of the job
 * don't make it due again. The payout is credited to `outgoing` and not to `bank`, because the bank statement books the
 * transfer as money spent, whether it is imported before or after this entry.
 */
export async function recordPayoutByHand(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  paymentUse: PaymentUse,
): Promise<void> {
  const storedEarning = await earnings(tx).findOne({ paymentId: payment._id });
  const earning = computeUnpaidEarning(payment, paymentUse, storedEarning, tx.now);
  if (!earning) return;
  const { _id, ...fields } = earning;
  await earnings(tx).updateOne(
    { _id },
    { $set: { ...fields, status: "paid_out", updatedAt: tx.now } },
    { upsert: true },
  );
  if (earning.status !== "payable") {
    await postEarning(tx, earning);
    await tx.schedule(buildInvoiceJob(payment._id));
  }
  const { providerId, buildingId, currency } = earning;
  const net = computeNetEarning(earning);
  await postEntry(tx, {
    cause: `payout/${_id}`,
    lines: [debit(payable(providerId), net), credit(outgoing(buildingId), net)],
    currency,
    buildingId,
    subject: payment.subject,
  });
}
