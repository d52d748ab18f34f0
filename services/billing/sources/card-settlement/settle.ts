/** Saves a payment's new state together with its ledger entries, jobs and events in one transaction. */
import type { Tx } from "#backbone";
import { fees, receivable } from "../../books/ledger/accounts.ts";
import {
  buildCardEntry,
  buildFeeCause,
  getClearingAccount,
} from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../books/ledger/postings.ts";
import { hasFinalStatus } from "../../documents/card-payments/decisions.ts";
import type { BillingDeps } from "../../documents/card-payments/deps.ts";
import { publishFailed, publishSucceeded } from "../../documents/card-payments/events.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { buildInvoiceJob } from "./invoice-payment.ts";
import { recordCardReceipt } from "./payer-items.ts";

const UNCHECKED_REASON =
  "Paid, but not checked yet: the job check-payments, or the service of the booking or job, does not run.";

/**
 * Returns whether a payment prevents another payment for the same booking, quote or invoice. It does while it is
 * pending, and after its success until it is fully refunded. A successful payment for an invoice blocks nothing,
 * because the invoice tracks its own unpaid amount.
 */
const blocksOtherPayments = ({
  status,
  subject,
  amount,
  refundedAmount,
}: PaymentDoc): boolean =>
  status === "succeeded"
    ? subject.type !== "invoice" && refundedAmount < amount
    : !hasFinalStatus({ status });

export async function savePayment(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  const { _id, holds: subjectKey, ...fields } = payment;
  const unsetKey = subjectKey !== undefined &&
    !blocksOtherPayments(payment) && { $unset: { holds: "" as const } };
  await payments(tx).updateOne({ _id }, { $set: fields, ...unsetKey });
}

/**
 * Saves the change of a payment from `before` to `after`. If the payment has succeeded or failed, this also books and
 * publishes the result.
 */
export async function savePaymentChange(
  tx: Tx<"billing">,
  { metrics }: Pick<BillingDeps, "metrics">,
  before: PaymentDoc,
  after: PaymentDoc,
): Promise<void> {
  if (after === before) return;
  // A payment for a booking or job is marked as possibly stuck (`unhonoured`) until the job `check-payments` has
  // checked it. So operators also notice if that job doesn't run.
  const needsCheck = after.status === "succeeded" && after.subject.type !== "invoice";
  const unhonoured = { since: tx.now, reason: UNCHECKED_REASON };
  await savePayment(tx, needsCheck ? { ...after, unhonoured } : after);
  if (after.status === before.status) return;
  const { _id, status, amount, account, provider, failure, paidAt } = after;
  if (status === "succeeded" && provider && paidAt) {
    const lines = [
      debit(getClearingAccount(provider), amount),
      credit(receivable(account), amount),
    ];
    await postEntry(tx, buildCardEntry(after, `payment.succeeded/${_id}`, lines, paidAt));
    // Only a booking is invoiced now. A marketplace job is invoiced when it has ended.
    if (after.subject.type === "booking") await tx.schedule(buildInvoiceJob(_id));
    if (after.subject.type === "invoice") await recordCardReceipt(tx, after);
    publishSucceeded(tx, after, paidAt);
  }
  if (hasFinalStatus(after) && failure)
    publishFailed(tx, after, {
      ...failure,
      ...(before.status === "processing" && { wasProcessing: true }),
    });
  if (hasFinalStatus(after))
    tx.afterCommit(() => metrics.increment("payments.total", { outcome: status }));
}

/** Posts the provider's fee once, whenever it becomes known. */
export async function postProviderFee(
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
  await postEntry(
    tx,
    buildCardEntry(payment, buildFeeCause(_id), lines, paidAt ?? undefined),
  );
}
