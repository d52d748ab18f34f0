/**
 * Books payment disputes. While a dispute is open, the ledger account `dispute_reserve` holds the money that the
 * payment provider has withdrawn. If the dispute is lost, the payment counts as returned, and the payer owes the money
 * again.
 */

import type { Tx } from "#backbone";
import { revise } from "#shared/revise";
import {
  disputeReserve,
  fees,
  receivable,
  refundsPending,
} from "../../books/ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, postEntries, postEntry } from "../../books/ledger/postings.ts";
import {
  publishDisputed,
  publishReturned,
} from "../../documents/card-payments/events.ts";
import {
  type Chargeback,
  computeRefundableAmount,
  type PaymentDoc,
  type ProviderAccount,
} from "../../documents/card-payments/model.ts";
import type { RemoteDispute } from "../../documents/card-payments/provider.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { isBookedAsRefund, undoEstimatedReserve } from "./earlier-disputes.ts";
import { recordCardReturn } from "./payer-items.ts";
import { OFFSET_KEY_SUFFIX, requestOwedRefund } from "./refund.ts";
import { savePayment } from "./settle.ts";
import { offsetUnsentRefunds, sendWaitingRefunds } from "./unpaid-refunds.ts";

type DisputedPayment = PaymentDoc & { chargeback: Chargeback };

/**
 * Returns the statuses that a dispute passes through from `from` to `to`. If billing first learns of a dispute after
 * its decision, `opened` is included, as in `["opened", "lost"]`.
 */
export function listDisputeStatusChanges(
  from: PaymentDoc["dispute"],
  to: NonNullable<PaymentDoc["dispute"]>,
): (typeof to)[] {
  if (from === to) return [];
  return from === null && to !== "opened" ? ["opened", to] : [to];
}

/**
 * Returns a copy of the payment with the amount of a lost dispute split into three parts. `offset` replaces refunds
 * that the payer was entitled to, `returnedAmount` is what the payer owes again, and `writtenOff` is the building's
 * loss. For example, if an €80 payment is lost after a refund of €30, the payer owes €50, and €30 is written off.
 * The existing `offset` is kept as it is, and is reset to 0 only if nothing is lost.
 * @param lostAmount what the payer's bank keeps, in minor units
 */
export function allocateLostAmount(
  payment: DisputedPayment,
  lostAmount: number,
): DisputedPayment {
  const replacedRefundsAmount = lostAmount === 0 ? 0 : payment.chargeback.offset;
  const remainder = Math.max(0, lostAmount - replacedRefundsAmount);
  const returnedAmount = Math.min(
    remainder,
    computeRefundableAmount({ ...payment, returnedAmount: 0 }),
  );
  const chargeback = {
    ...payment.chargeback,
    offset: replacedRefundsAmount,
    writtenOff: remainder - returnedAmount,
  };
  return { ...payment, returnedAmount, chargeback };
}

/**
 * Updates a payment to the dispute state that the payment provider reports, with its ledger entries and events. After
 * the decision, it sends the refunds that have waited for it.
 * @returns the updated payment
 */
export async function settleDispute(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  remoteDispute: RemoteDispute | null,
): Promise<PaymentDoc> {
  const {
    _id,
    provider,
    dispute,
    chargeback,
    returnedAmount: returnedBefore = 0,
  } = payment;
  if (!remoteDispute || payment.status !== "succeeded" || !provider) return payment;
  await postFees(tx, payment, provider, remoteDispute);
  if (isBookedAsRefund(payment)) return payment;
  await postBalanceChanges(tx, payment, provider, remoteDispute);
  const { kind, status } = remoteDispute;
  let currentPayment: DisputedPayment = {
    ...payment,
    chargeback: { offset: 0, writtenOff: 0, ...chargeback, kind },
  };
  const isEscalated = chargeback?.kind === "inquiry" && kind !== "inquiry";
  const statuses =
    isEscalated && status === "opened"
      ? [status]
      : listDisputeStatusChanges(dispute, status);
  for (const nextStatus of statuses) {
    currentPayment = {
      ...revise(currentPayment, tx.now),
      dispute: nextStatus,
      disputedAmount: remoteDispute.amount,
    };
    publishDisputed(tx, currentPayment, remoteDispute.amount, nextStatus, kind);
  }
  if (statuses.length > 0 || !chargeback) await savePayment(tx, currentPayment);
  if (status === "opened") return currentPayment;
  currentPayment = await bookDecision(tx, currentPayment, remoteDispute);
  if (currentPayment.promised)
    await requestOwedRefund(
      tx,
      currentPayment,
      currentPayment.promised.key,
      currentPayment.promised.amount,
    );
  const after = (await payments(tx).findOne({ _id })) ?? currentPayment;
  await sendWaitingRefunds(tx, after);
  publishReturned(tx, after, (after.returnedAmount ?? 0) - returnedBefore, kind);
  return after;
}

const postFees = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  providerAccount: ProviderAccount,
  { changes }: RemoteDispute,
) =>
  postEntries(
    tx,
    changes.map(({ ref, fee, at }) => {
      const lines = [
        debit(fees(providerAccount.name), fee),
        credit(getClearingAccount(providerAccount), fee),
      ];
      return buildCardEntry(payment, `dispute.fee/${ref}`, lines, at);
    }),
  );

const postBalanceChanges = (
  tx: Tx<"billing">,
  payment: PaymentDoc,
  providerAccount: ProviderAccount,
  { changes }: RemoteDispute,
) =>
  postEntries(tx, [
    ...undoEstimatedReserve(payment, providerAccount),
    ...changes.map(({ ref, amount, at }) => {
      const lines = [
        debit(getClearingAccount(providerAccount), amount),
        credit(disputeReserve, amount),
      ];
      const step = amount < 0 ? "taken" : "given_back";
      return buildCardEntry(payment, `dispute.${step}/${ref}`, lines, at);
    }),
  ]);

/**
 * Books the outcome of a dispute. For a lost dispute, the disputed money moves from the ledger account
 * `dispute_reserve` to the unsent refunds first, and then to the payer's debt or the building's loss. If the dispute is
 * later won, that booking is reversed.
 */
async function bookDecision(
  tx: Tx<"billing">,
  before: DisputedPayment,
  { status, changes }: RemoteDispute,
): Promise<DisputedPayment> {
  const withdrawnAmount = changes.reduce((sum, { amount }) => sum - amount, 0);
  const lostAmount = status === "lost" ? Math.max(0, withdrawnAmount) : 0;
  const { _id, chargeback, returnedAmount = 0 } = before;
  // Every poll repeats this step, so a refund that fails after the decision reduces the building's loss. A debt that is
  // already booked stays, because the payer may have paid it since.
  const offset =
    chargeback.offset +
    (await offsetUnsentRefunds(tx, _id, lostAmount - chargeback.offset - returnedAmount));
  const after = revise(
    allocateLostAmount({ ...before, chargeback: { ...chargeback, offset } }, lostAmount),
    tx.now,
  );
  const returnedChange = (after.returnedAmount ?? 0) - returnedAmount;
  const writtenOffChange = after.chargeback.writtenOff - chargeback.writtenOff;
  const amountToRefund = chargeback.offset - after.chargeback.offset;
  if (returnedChange === 0 && writtenOffChange === 0 && amountToRefund === 0)
    return before;
  await savePayment(tx, after);
  const lostChange = returnedChange + writtenOffChange - amountToRefund;
  const lines = [
    debit(receivable(after.account), returnedChange),
    debit(fees(after.provider?.name ?? ""), writtenOffChange),
    credit(refundsPending, amountToRefund),
    credit(disputeReserve, lostChange),
  ];
  const entryKind = lostChange >= 0 ? "returned" : "reinstated";
  await postEntry(
    tx,
    buildCardEntry(after, `payment.${entryKind}/${after._id}/${after.version}`, lines),
  );
  if (returnedChange !== 0) await recordCardReturn(tx, after, returnedChange);
  if (amountToRefund > 0) await restoreReplacedRefunds(tx, after);
  return after;
}

/**
 * Makes the refunds pending again that were skipped because the payer had already got the money through a lost dispute. The bank has
 * now given that money back to the building, so the refunds are due again.
 */
async function restoreReplacedRefunds(
  tx: Tx<"billing">,
  payment: PaymentDoc,
): Promise<void> {
  const unsentRefunds = await refunds(tx)
    .find({ paymentId: payment._id, status: "succeeded", ref: null })
    .toArray();
  for (const refund of unsentRefunds.filter(
    ({ key, isOffset }) => isOffset || key.endsWith(OFFSET_KEY_SUFFIX),
  )) {
    await refunds(tx).updateOne(
      { _id: refund._id },
      {
        $set: { status: "pending", updatedAt: tx.now },
        $unset: { isOffset: "", claimedAmount: "" },
        $inc: { version: 1 },
      },
    );
  }
}
