/** Saves a payment's new state and all its effects in one transaction. */
import type { Tx } from "#backbone";
import { isOver } from "../card-payments/decisions.ts";
import type { BillingDeps } from "../card-payments/deps.ts";
import { publishFailed, publishSucceeded } from "../card-payments/events.ts";
import type { PaymentDoc } from "../card-payments/model.ts";
import { payments } from "../card-payments/repository.ts";
import { fees, receivable } from "../ledger/accounts.ts";
import { buildCardEntry, feeCause, getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, postEntry } from "../ledger/postings.ts";
import { invoiceJob } from "./invoice-payment.ts";
import { receiveCard } from "./payer-items.ts";

const UNCHECKED =
  "Paid, but not checked yet: the job check-payments, or the service of the booking or job, does not run.";

/**
 * Whether a payment blocks others for its subject: while it is pending, or paid and not fully refunded. A successful
 * invoice payment doesn't, since the invoice tracks its own outstanding amount.
 */
const holds = ({ status, subject, amount, refundedAmount }: PaymentDoc): boolean =>
  status === "succeeded"
    ? subject.type !== "invoice" && refundedAmount < amount
    : !isOver({ status });

export async function savePayment(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  const { _id, holds: held, ...fields } = payment;
  const freed = held !== undefined &&
    !holds(payment) && { $unset: { holds: "" as const } };
  await payments(tx).updateOne({ _id }, { $set: fields, ...freed });
}

/** @param after the new state of `before` */
export async function settle(
  tx: Tx<"billing">,
  { metrics }: Pick<BillingDeps, "metrics">,
  before: PaymentDoc,
  after: PaymentDoc,
): Promise<void> {
  if (after === before) return;
  // It counts as stuck until the check has seen its use, so that a check that does not run hides nothing.
  const awaitsUse = after.status === "succeeded" && after.subject.type !== "invoice";
  const unhonoured = { since: tx.now, reason: UNCHECKED };
  await savePayment(tx, awaitsUse ? { ...after, unhonoured } : after);
  if (after.status === before.status) return;
  const { _id, status, amount, account, provider, failure, paidAt } = after;
  if (status === "succeeded" && provider && paidAt) {
    const lines = [
      debit(getClearingAccount(provider), amount),
      credit(receivable(account), amount),
    ];
    await postEntry(tx, buildCardEntry(after, `payment.succeeded/${_id}`, lines, paidAt));
    // A marketplace job is invoiced on completion instead.
    if (after.subject.type === "booking") await tx.schedule(invoiceJob(_id));
    if (after.subject.type === "invoice") await receiveCard(tx, after);
    publishSucceeded(tx, after, paidAt);
  }
  if (isOver(after) && failure)
    publishFailed(tx, after, {
      ...failure,
      ...(before.status === "processing" && { wasProcessing: true }),
    });
  if (isOver(after))
    tx.afterCommit(() => metrics.increment("payments.total", { outcome: status }));
}

/** Posts the provider's fee once, whenever it becomes known. */
export async function settleFee(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  fee: number | null,
): Promise<void> {
  const { _id, status, provider, paidAt } = payment;
  if (status !== "succeeded" || !provider || !fee) return;
  const lines = [
    debit(fees(provider.name), fee),
    credit(getClearingAccount(provider), fee),
  ];
  await postEntry(tx, buildCardEntry(payment, feeCause(_id), lines, paidAt ?? undefined));
}
