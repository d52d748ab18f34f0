/**
 * Disputes. What the provider takes and gives back for one goes through `dispute_reserve`. What stays taken is a
 * return: the payer owes it again.
 */

import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import { publishDisputed, publishReturned } from "../card-payments/events.ts";
import type { Chargeback, PaymentDoc, Purse } from "../card-payments/model.ts";
import type { SeenDispute } from "../card-payments/provider.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { disputeReserve, fees, receivable, refundsPending } from "../ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../ledger/card-entries.ts";
import { credit, debit, postEntries, postEntry } from "../ledger/postings.ts";
import { returnCard } from "./payer-items.ts";
import { OFFSET, refundAsPromised, restOf } from "./refund.ts";
import { savePayment } from "./settle.ts";
import { refundJob } from "./settle-refund.ts";

type Disputed = PaymentDoc & { chargeback: Chargeback };

/** The transitions from one dispute status to another, including the first one if its webhook was lost. Pure. */
export function stepsOf(
  from: PaymentDoc["dispute"],
  to: NonNullable<PaymentDoc["dispute"]>,
): (typeof to)[] {
  if (from === to) return [];
  return from === null && to !== "opened" ? ["opened", to] : [to];
}

/**
 * Divides what the bank keeps. Offsets are undone only all at once, since each is a whole refund. Pure.
 * @param kept minor units
 */
export function divided(payment: Disputed, kept: number): Disputed {
  const offset = kept === 0 ? 0 : payment.chargeback.offset;
  const left = Math.max(0, kept - offset);
  const returnedAmount = Math.min(left, restOf({ ...payment, returnedAmount: 0 }));
  const chargeback = { ...payment.chargeback, offset, writtenOff: left - returnedAmount };
  return { ...payment, returnedAmount, chargeback };
}

/** @returns the updated payment */
export async function settleDispute(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  seen: SeenDispute | null,
): Promise<PaymentDoc> {
  const { _id, provider, dispute, chargeback, returnedAmount: owed = 0 } = payment;
  if (!seen || payment.status !== "succeeded" || !provider) return payment;
  await postFees(tx, payment, provider, seen);
  // An earlier release has booked it as a refund, which stands.
  if (!chargeback && dispute === "lost") return payment;
  await postChanges(tx, payment, provider, seen);
  const { kind, status } = seen;
  let now: Disputed = {
    ...payment,
    chargeback: { offset: 0, writtenOff: 0, ...chargeback, kind },
  };
  const isEscalated = chargeback?.kind === "inquiry" && kind !== "inquiry";
  const steps = isEscalated && status === "opened" ? [status] : stepsOf(dispute, status);
  for (const step of steps) {
    now = { ...revise(now, tx.now), dispute: step, disputedAmount: seen.amount };
    publishDisputed(tx, now, seen.amount, step, kind);
  }
  if (steps.length > 0 || !chargeback) await savePayment(tx, now);
  if (status === "opened") return now;
  now = await decide(tx, now, seen);
  if (now.promised)
    await refundAsPromised(tx, now, now.promised.key, now.promised.amount);
  const after = (await payments(tx).findOne({ _id })) ?? now;
  publishReturned(tx, after, (after.returnedAmount ?? 0) - owed, kind);
  return after;
}

const postFees = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  purse: Purse,
  { changes }: SeenDispute,
) =>
  postEntries(
    tx,
    changes.map(({ ref, fee, at }) => {
      const lines = [
        debit(fees(purse.name), fee),
        credit(getClearingAccount(purse), fee),
      ];
      return buildCardEntry(payment, `dispute.fee/${ref}`, lines, at);
    }),
  );

function postChanges(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  purse: Purse,
  { changes }: SeenDispute,
) {
  const { _id, dispute, chargeback, disputedAmount = 0 } = payment;
  const reserved = !chargeback && dispute === "opened" ? disputedAmount : 0;
  const back = (amount: number) => [
    debit(getClearingAccount(purse), amount),
    credit(disputeReserve, amount),
  ];
  return postEntries(tx, [
    // An earlier release has reserved an amount of its own, which the provider's figures replace.
    buildCardEntry(payment, `dispute.restated/${_id}`, back(reserved)),
    ...changes.map(({ ref, amount, at }) =>
      buildCardEntry(
        payment,
        `dispute.${amount < 0 ? "taken" : "given_back"}/${ref}`,
        back(amount),
        at,
      ),
    ),
  ]);
}

/** Moves the reserve to where the decision puts it, or back. */
async function decide(
  tx: Tx<"billing">,
  before: Disputed,
  { status, changes }: SeenDispute,
): Promise<Disputed> {
  const taken = changes.reduce((sum, { amount }) => sum - amount, 0);
  const after = revise(
    divided(before, status === "lost" ? Math.max(0, taken) : 0),
    tx.now,
  );
  const returned = (after.returnedAmount ?? 0) - (before.returnedAmount ?? 0);
  const writtenOff = after.chargeback.writtenOff - before.chargeback.writtenOff;
  const toSend = before.chargeback.offset - after.chargeback.offset;
  if (returned === 0 && writtenOff === 0 && toSend === 0) return before;
  await savePayment(tx, after);
  const lines = [
    debit(receivable(after.account), returned),
    debit(fees(after.provider?.name ?? ""), writtenOff),
    credit(refundsPending, toSend),
    credit(disputeReserve, returned + writtenOff - toSend),
  ];
  const what = returned + writtenOff > 0 ? "returned" : "reinstated";
  await postEntry(
    tx,
    buildCardEntry(after, `payment.${what}/${after._id}/${after.version}`, lines),
  );
  if (returned !== 0) await returnCard(tx, after, returned);
  if (toSend > 0) await sendOffsets(tx, after);
  return after;
}

/** The money is back, so the refunds for which the dispute stood in are due. */
async function sendOffsets(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  const unsent = await refunds(tx)
    .find({ paymentId: payment._id, status: "succeeded", ref: null })
    .toArray();
  for (const refund of unsent.filter(({ key }) => key.endsWith(OFFSET))) {
    await refunds(tx).updateOne(
      { _id: refund._id },
      { $set: { status: "pending", updatedAt: tx.now }, $inc: { version: 1 } },
    );
    await tx.schedule(refundJob(payment, refund));
  }
}
