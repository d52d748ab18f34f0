/** Saves a payment's new state and all its effects in one transaction. */
import type { Tx } from "#backbone";
import { type Account, fees, providerClearing, receivable } from "../accounts.ts";
import type { BillingDeps } from "../deps.ts";
import { credit, debit, type Entry, postEntry } from "../ledger.ts";
import { onPaid } from "../on-paid.ts";
import { isOver } from "./decisions.ts";
import { publishFailed, publishSucceeded } from "./facts.ts";
import type { PaymentDoc, Purse } from "./model.ts";
import { PAYMENTS } from "./repository.ts";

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
  await tx
    .collection<PaymentDoc>(PAYMENTS)
    .updateOne({ _id }, { $set: fields, ...freed });
}

/** What the provider holds. A building's own money is kept apart from what the installation's account holds for it. */
export const clearingOf = ({ name, account }: Purse): Account =>
  providerClearing(account === undefined ? name : `${name}:connected`);

export const entryOf = (
  { subject, currency, buildingId, account }: PaymentDoc,
  cause: string,
  lines: Entry["lines"],
  movedOn?: Date,
): Entry => ({
  cause,
  lines,
  subject,
  currency,
  buildingId,
  payer: account,
  ...(movedOn && { movedOn }),
});

/** @param after the new state of `before` */
export async function settle(
  tx: Tx<"billing">,
  { metrics }: Pick<BillingDeps, "metrics">,
  before: PaymentDoc,
  after: PaymentDoc,
): Promise<void> {
  if (after === before) return;
  await savePayment(tx, after);
  if (after.status === before.status) return;
  const { _id, status, amount, account, provider, failure, paidAt } = after;
  if (status === "succeeded" && provider && paidAt) {
    const lines = [
      debit(clearingOf(provider), amount),
      credit(receivable(account), amount),
    ];
    await postEntry(tx, entryOf(after, `payment.succeeded/${_id}`, lines, paidAt));
    await onPaid(tx, after);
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
  const lines = [debit(fees(provider.name), fee), credit(clearingOf(provider), fee)];
  await postEntry(tx, entryOf(payment, feeCause(_id), lines, paidAt ?? undefined));
}

export const feeCause = (paymentId: string): string => `payment.fee/${paymentId}`;
