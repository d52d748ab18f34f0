/** Makes the refund that a manager asks for, and rejects it with a question if its meaning is unclear. */
import type { Tx } from "#backbone";
import { save } from "#shared/mongo/save";
import { publishCorrection } from "../../documents/basics/audit.ts";
import {
  FailedRefundUndecidedError,
  NotPaidTwiceError,
  PaymentDisputedError,
  ResendTooHighError,
} from "../../documents/card-payments/errors.ts";
import {
  computeRefundableAmount,
  type PaymentDoc,
  type RefundDoc,
} from "../../documents/card-payments/model.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { loadSurplus } from "./payer-items.ts";
import { isWithheld, type RefundParams, requestRefund } from "./refund.ts";
import { buildRefundJob } from "./settle-refund.ts";
import { splitRefund } from "./unpaid-refunds.ts";

interface ManualRefundParams extends RefundParams {
  resend?: boolean;
  reopenInvoice?: boolean;
}

const hasFailed = ({ status }: RefundDoc): boolean => status === "failed";
const computeUnclaimed = (refund: RefundDoc): number =>
  refund.amount - (hasFailed(refund) ? 0 : (refund.claimedAmount ?? 0));
const sumFailed = (list: readonly RefundDoc[]): number =>
  list.filter(hasFailed).reduce((sum, { amount }) => sum + amount, 0);

/**
 * Returns whether the manager's request means an earlier refund that has not reached the payer. Without `resend`, an
 * amount with the reason `cancellation` means the refunds with that reason. If nothing is left of the payment, that
 * holds for every reason. A manager's own pending refund is never meant, so two add up.
 */
function isMeant(
  refund: RefundDoc,
  payment: PaymentDoc,
  { amount, reason, resend }: ManualRefundParams,
): boolean {
  if (resend) return hasFailed(refund);
  if (amount === undefined || reason !== refund.reason) return false;
  if (reason !== "cancellation" && computeRefundableAmount(payment) > 0) return false;
  return hasFailed(refund) ? resend === undefined : !refund.key.startsWith("manager/");
}

/** Returns the part of a manager's amount that would become a new refund, because no earlier refund covers it. */
export const computeNewAmount = (
  payment: PaymentDoc,
  earlierRefunds: readonly RefundDoc[],
  params: ManualRefundParams & { amount: number },
): number =>
  earlierRefunds
    .filter((refund) => refund.status !== "succeeded" && isMeant(refund, payment, params))
    .reduce(
      (rest, refund) => Math.max(0, rest - computeUnclaimed(refund)),
      params.amount,
    );

/**
 * Counts an amount towards earlier refunds. A failed refund is sent again for the amount. A pending refund keeps its
 * amount, because the payment provider may be sending it at this moment.
 * @returns the part of the amount that is left, and the last refund that it has counted towards
 */
async function countTowards(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  earlierRefunds: readonly RefundDoc[],
  amount: number,
  note: string | undefined,
): Promise<{ excess: number; lastRefund: RefundDoc | undefined }> {
  let excess = amount;
  let lastRefund: RefundDoc | undefined;
  for (const refund of earlierRefunds) {
    const claimedBefore = refund.amount - computeUnclaimed(refund);
    const part = Math.min(excess, computeUnclaimed(refund));
    if (part <= 0) continue;
    const pendingRefund = hasFailed(refund)
      ? await splitRefund(tx, refund, part)
      : refund;
    if (hasFailed(refund)) await tx.reschedule(buildRefundJob(payment, pendingRefund));
    lastRefund = await save(tx, refunds, pendingRefund, {
      claimedAmount: claimedBefore + part,
      ...(note && { note }),
    });
    excess -= part;
  }
  return { excess, lastRefund };
}

/**
 * Makes a manager's refund. Its amount first counts towards the earlier refunds that it means, and only the excess
 * becomes a new refund.
 * @returns the new refund, or the earlier refund if there is no excess
 * @throws FailedRefundUndecidedError, ResendTooHighError, NotPaidTwiceError, and the errors of `requestRefund`
 */
export async function requestManualRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  params: ManualRefundParams,
): Promise<RefundDoc> {
  const { _id: paymentId, currency, subject } = payment;
  const { reason, note, resend, reopenInvoice } = params;
  if (isWithheld(payment)) throw new PaymentDisputedError();
  const unpaidRefunds = await refunds(tx)
    .find({ paymentId, status: { $ne: "succeeded" } })
    .toArray();
  const failed = { amount: sumFailed(unpaidRefunds), currency };
  const { amount = resend ? failed.amount : computeRefundableAmount(payment) } = params;
  if (resend && (amount > failed.amount || amount === 0))
    throw new ResendTooHighError(failed);
  const meantRefunds = unpaidRefunds.filter((refund) => isMeant(refund, payment, params));
  const { excess, lastRefund } = await countTowards(
    tx,
    payment,
    meantRefunds,
    amount,
    note,
  );
  publishCorrection(tx, "payment_refunded", payment, { amount, currency });
  if (lastRefund && excess === 0) {
    // The payment gets a new version as after any refund, so that `If-Match` rejects a repeated request.
    await save(tx, payments, payment, {});
    return lastRefund;
  }
  if (resend === undefined && failed.amount > sumFailed(meantRefunds))
    throw new FailedRefundUndecidedError(failed);
  const refund = await requestRefund(tx, payment, { ...params, amount: excess });
  if (reason === "duplicate" && subject.type === "invoice" && !reopenInvoice) {
    const owed = excess - (await loadSurplus(tx, payment));
    if (owed > 0) throw new NotPaidTwiceError({ amount: owed, currency });
  }
  return refund;
}
