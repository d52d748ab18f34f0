/**
 * Calculates which refund the payer of a booking or marketplace job is owed, and sends the part that has not been
 * refunded yet.
 */
import { type Call, type JobKind, type Tx, untilDone } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import type { PaymentUse } from "#shared/payment-use";
import type {
  PaymentDoc,
  PaymentSubject,
  RefundDoc,
} from "../../documents/card-payments/model.ts";
import { buildJobCause } from "../../documents/card-payments/poll-job.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { requestOwedRefund } from "../card-settlement/refund.ts";

const JOB_KIND = "refund-due";

export const SERVICE_BY_SUBJECT_TYPE = {
  booking: "booking",
  quote: "marketplace",
} as const;

/**
 * Asks the booking or marketplace service for the outcome of each payment: whether the booking or job that it paid for
 * was confirmed, and which refund is due.
 */
export async function loadPaymentUses(
  call: Call,
  type: keyof typeof SERVICE_BY_SUBJECT_TYPE,
  paidPayments: readonly PaymentDoc[],
  release = false,
): Promise<PaymentUse[]> {
  const payments = paidPayments.map(({ _id, subject }) => ({
    paymentId: _id,
    subjectId: subject.id,
  }));
  return (
    await call(`${SERVICE_BY_SUBJECT_TYPE[type]}.listPaymentUses`, { payments, release })
  ).uses;
}

/**
 * Asks the booking or marketplace service whether the payment's booking or job was confirmed, and which refund is due.
 * If the service answers that the payment bought nothing, it also ensures that this stays so, and the payment can
 * safely be refunded.
 * @returns undefined for a payment that has not succeeded, or that is for an invoice
 */
export async function finalizePaymentUse(
  call: Call,
  payment: PaymentDoc,
): Promise<PaymentUse | undefined> {
  const { status, subject } = payment;
  if (status !== "succeeded" || subject.type === "invoice") return undefined;
  return (await loadPaymentUses(call, subject.type, [payment], true))[0];
}

/**
 * The refund that the payer of a booking or marketplace job is entitled to. If `bought` is "no", the booking or job was
 * never confirmed, and the full amount is owed.
 */
export type PromisedRefund = Pick<
  PaymentUse,
  "bought" | "refundAmount" | "cancelledAt" | "jobId"
>;

/**
 * Returns whether a refund is additional to the refund that a cancellation promises, instead of counting towards it.
 * This is true for a manager's goodwill refund, and for any manual refund made before the cancellation.
 */
function isAdditionalRefund(
  { key, reason, createdAt, decidedAt = createdAt }: RefundDoc,
  cancelledAt?: string,
): boolean {
  const isFromDashboard = key.startsWith("provider/");
  // A refund made in the payment provider's dashboard is stored with the reason `goodwill` only because its real reason
  // is unknown, so it doesn't count as a goodwill refund here.
  if (reason === "goodwill" && !isFromDashboard) return true;
  const isManual = isFromDashboard || key.startsWith("manager/");
  return isManual && cancelledAt !== undefined && decidedAt < new Date(cancelledAt);
}

/**
 * Returns the part of a promised refund that the payer has yet to get, in minor units.
 * For example, a cancellation promises €6. If a manager refunds €2 afterwards, €4 is missing. If the €2 was refunded
 * before the cancellation, or as goodwill, all €6 is missing. Without `cancelledAt`, every refund counts as made after
 * the cancellation.
 * @param existingRefunds all refunds of the payment
 */
export function computeMissingRefund(
  { amount, refundedAmount }: PaymentDoc,
  { bought, refundAmount = 0, cancelledAt }: PromisedRefund,
  existingRefunds: readonly RefundDoc[],
): number {
  const additionalAmount = existingRefunds
    .filter((refund) => isAdditionalRefund(refund, cancelledAt))
    .reduce((sum, refund) => sum + refund.amount, 0);
  const owedAmount =
    bought === "no" ? amount : Math.min(amount, refundAmount + additionalAmount);
  return Math.max(0, owedAmount - refundedAmount);
}

/**
 * Returns whether an operator has recorded that the refund was paid another way (`isKept`). Releases up to 1.8.0
 * stored no refund with that decision, which may have meant that the money was kept, so none may be added.
 * Release 1.6.0 had no `isKept`. It set `isAccountedFor` both for that decision and when no refund was missing. So if
 * that flag is set although a refund is missing, an operator must have decided. `cancelledAt` is dropped in order to
 * calculate the missing refund as 1.6.0 did.
 */
export const isKeptByOperator = (
  payment: PaymentDoc,
  { cancelledAt: _, ...promisedRefund }: PromisedRefund,
  existingRefunds: readonly RefundDoc[],
): boolean =>
  payment.isKept === true ||
  (payment.isAccountedFor === true &&
    computeMissingRefund(payment, promisedRefund, existingRefunds) > 0);

export const loadRefunds = (source: DbOrTx, { _id }: PaymentDoc): Promise<RefundDoc[]> =>
  refunds(source).find({ paymentId: _id }).toArray();

/**
 * Creates a refund for the part of a promised refund that has not been refunded yet. Event handlers and operator
 * actions all call this function, so the payer gets the same total whichever runs first.
 */
export async function sendMissingRefund(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  promisedRefund: PromisedRefund,
): Promise<void> {
  const { _id, subject } = payment;
  const { bought, jobId, cancelledAt } = promisedRefund;
  const existingRefunds = await loadRefunds(tx, payment);
  const missingAmount = computeMissingRefund(payment, promisedRefund, existingRefunds);
  if (missingAmount === 0 || isKeptByOperator(payment, promisedRefund, existingRefunds))
    return;
  const cancellationKey = jobId ? `job/${jobId}` : `booking/${subject.id}/${_id}`;
  // `firstKey` is also the idempotency key of the refunds that release 1.6.0 has stored, so none of them is sent a
  // second time. If a refund with that key exists but was too small, the remainder gets the key plus a number.
  const firstKey = bought === "no" ? `refused/${_id}` : cancellationKey;
  const isKeyUsed = existingRefunds.some(({ key }) => key.startsWith(firstKey));
  const key = isKeyUsed ? `${firstKey}/${existingRefunds.length}` : firstKey;
  await requestOwedRefund(
    tx,
    payment,
    key,
    missingAmount,
    cancelledAt ? new Date(cancelledAt) : undefined,
  );
  await payments(tx).updateOne({ _id }, { $unset: { unhonoured: "" } });
}

export async function scheduleRefundChecks(
  tx: Tx<"billing">,
  { type, id }: PaymentSubject,
): Promise<void> {
  if (type === "invoice") return;
  const paidPayments = await payments(tx)
    .find({ "subject.id": id, status: "succeeded" })
    .toArray();
  for (const payment of paidPayments.filter(
    ({ amount, refundedAmount }) => refundedAmount < amount,
  )) {
    const { _id: paymentId } = payment;
    await tx.reschedule({
      kind: JOB_KIND,
      key: paymentId,
      data: { paymentId },
      cause: buildJobCause(payment),
    });
  }
}

export const refundDueJob: JobKind<"billing", { paymentId: string }> = {
  kind: JOB_KIND,
  whilePaused:
    "Payments whose booking or job ended before it was confirmed are not refunded.",
  async run({ data: { paymentId: _id } }, { store, call }) {
    const before = await payments(store.db).findOne({ _id });
    const paymentUse = before && (await finalizePaymentUse(call, before));
    return async (tx) => {
      const payment = await payments(tx).findOne({ _id });
      if (paymentUse && payment) await sendMissingRefund(tx, payment, paymentUse);
    };
  },
  ...untilDone,
};
