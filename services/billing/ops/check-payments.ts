/**
 * The background job that finds stuck payments: somebody has paid for a booking or marketplace job, but got neither the
 * service nor a refund. It compares billing's data with that of the booking and marketplace services, so it also works
 * if an event was lost. It only marks the payments, and an operator decides what to do.
 * Payments for invoices need no check, because one transaction records the payment and pays the invoice.
 */
import type { AnyBulkWriteOperation } from "mongodb";
import { type JobKind, type JobTools, untilDone } from "#backbone";
import { inPages } from "#backbone/basics";
import { isTransient } from "#backbone/support";
import { formatCurrency } from "#shared/money";
import { MAX_PAYMENT_USES, type PaymentUse } from "#shared/payment-use";
import {
  computeMissingRefund,
  loadPaymentUses,
  type SERVICE_BY_SUBJECT_TYPE,
} from "../bookings-and-jobs/refund-due.ts";
import type { PaymentDoc, RefundDoc } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import type { EarningDoc } from "../payouts/model.ts";
import { earnings } from "../payouts/repository.ts";

type SubjectType = keyof typeof SERVICE_BY_SUBJECT_TYPE;

/**
 * Returns whether a marketplace job has ended with money left for its service provider, but billing has no payable
 * earning record for it. This happens if billing has not handled the event about the job's end.
 */
export const lacksEarning = (
  { amount, refundedAmount, isProviderPaidByHand }: PaymentDoc,
  { hasJobEnded = false }: PaymentUse,
  earning: EarningDoc | null | undefined,
): boolean =>
  hasJobEnded &&
  !isProviderPaidByHand &&
  refundedAmount < amount &&
  (!earning || earning.status === "held" || earning.status === "stopped");

/**
 * Returns a description of what is wrong with the payment, or undefined if nothing is. Failed refunds are not reported
 * here, because they have their own list and alert.
 */
function findProblem(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  paymentRefunds: readonly RefundDoc[],
  earning: EarningDoc | undefined,
): string | undefined {
  const { subject, currency, dispute, promised } = payment;
  const subjectName = subject.type === "quote" ? "job" : "booking";
  const postponedAmount = dispute === "opened" ? (promised?.amount ?? 0) : 0;
  const missingRefundAmount =
    computeMissingRefund(payment, paymentUse, paymentRefunds) - postponedAmount;
  if (paymentUse.bought === "pending")
    return `Paid, but the ${subjectName} still waits for payment.succeeded. Look for a pause or a dead letter.`;
  if (missingRefundAmount > 0)
    return `The ${subjectName} ${paymentUse.bought === "no" ? "did not come about" : "was cancelled"}, and ${formatCurrency("en", { amount: missingRefundAmount, currency })} has not been refunded.`;
  if (lacksEarning(payment, paymentUse, earning))
    return "The job has ended, but its provider will not be paid until billing has handled job.status_changed. Look for a pause or a dead letter.";
  return paymentRefunds.some(({ status, ref }) => status === "pending" && ref === null)
    ? "Its refund has not reached the provider. Look at the job send-refund."
    : undefined;
}

/**
 * Returns the database update for a checked payment. If the payment has a problem, the update sets `unhonoured`, which
 * marks it as stuck. Otherwise the update clears that mark, and sets `isAccountedFor` if the payment never needs
 * checking again. The list is empty if nothing changes.
 */
function buildStuckMarkUpdates(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  paymentRefunds: readonly RefundDoc[],
  earning: EarningDoc | undefined,
  now: Date,
): AnyBulkWriteOperation<PaymentDoc>[] {
  const { _id, unhonoured } = payment;
  const reason = findProblem(payment, paymentUse, paymentRefunds, earning);
  const isDone =
    paymentUse.isFinal &&
    !reason &&
    paymentRefunds.every(({ status }) => status === "succeeded") &&
    computeMissingRefund(payment, paymentUse, paymentRefunds) === 0;
  if (!isDone && reason === unhonoured?.reason) return [];
  const update = reason
    ? { $set: { unhonoured: { since: unhonoured?.since ?? now, reason } } }
    : {
        $unset: { unhonoured: "" as const },
        ...(isDone && { $set: { isAccountedFor: true as const } }),
      };
  return [{ updateOne: { filter: { _id, isAccountedFor: { $exists: false } }, update } }];
}

async function checkPage(
  { store, call, deps }: JobTools<"billing">,
  type: SubjectType,
  page: readonly PaymentDoc[],
): Promise<void> {
  const usesByPaymentId = new Map(
    (await loadPaymentUses(call, type, page)).map((paymentUse) => [
      paymentUse.paymentId,
      paymentUse,
    ]),
  );
  const pageRefunds = await refunds(store.db)
    .find({ paymentId: { $in: [...usesByPaymentId.keys()] } })
    .toArray();
  const jobIds = [...usesByPaymentId.values()].flatMap(({ jobId }) => jobId ?? []);
  const pageEarnings = await earnings(store.db)
    .find({ _id: { $in: jobIds } })
    .toArray();
  const updates = page.flatMap((payment) => {
    const paymentUse = usesByPaymentId.get(payment._id);
    const paymentRefunds = pageRefunds.filter(
      ({ paymentId }) => paymentId === payment._id,
    );
    const earning = pageEarnings.find(({ _id }) => _id === paymentUse?.jobId);
    return paymentUse
      ? buildStuckMarkUpdates(payment, paymentUse, paymentRefunds, earning, deps.clock())
      : [];
  });
  if (updates.length > 0)
    await store.inTransaction((tx) => payments(tx).bulkWrite(updates));
}

async function checkAllPayments(
  tools: JobTools<"billing">,
  type: SubjectType,
): Promise<void> {
  const cursor = payments(tools.store.db)
    .find({
      status: "succeeded",
      "subject.type": type,
      isAccountedFor: { $exists: false },
    })
    .sort({ _id: -1 });
  try {
    for await (const page of inPages(cursor, MAX_PAYMENT_USES))
      await checkPage(tools, type, page);
  } catch (error) {
    // An outage of the booking or marketplace service is ignored, because the health check already reports it. New
    // payments start out marked as possibly stuck, and keep that mark until this job can check them.
    if (!isTransient(error)) throw error;
  }
}

export const checkPaymentsJob: JobKind<"billing"> = {
  kind: "check-payments",
  repeat: { cron: "* * * * *" },
  whilePaused:
    "Every new payment for a booking or job is listed as stuck, and a missing refund is not noticed.",
  async run(_job, tools) {
    for (const type of ["booking", "quote"] as const) await checkAllPayments(tools, type);
    return async () => {};
  },
  ...untilDone,
};
