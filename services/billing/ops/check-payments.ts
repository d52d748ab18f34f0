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
 * Returns whether a job has ended with money left for its service provider, but billing has no earning that it could
 * pay out. This happens if billing has not handled the event about the job's end.
 */
export const lacksEarning = (
  { amount, refundedAmount }: PaymentDoc,
  { hasJobEnded = false }: PaymentUse,
  earning: EarningDoc | null | undefined,
): boolean =>
  hasJobEnded &&
  refundedAmount < amount &&
  (!earning || earning.status === "held" || earning.status === "stopped");

/**
 * Returns a description of what is wrong with the payment, or undefined if nothing is. Failed refunds are not reported
 * here, because they have their own list and alert.
 */
function findProblem(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  ownRefunds: readonly RefundDoc[],
  earning: EarningDoc | undefined,
): string | undefined {
  const { subject, currency, dispute, promised } = payment;
  const subjectName = subject.type === "quote" ? "job" : "booking";
  const postponedAmount = dispute === "opened" ? (promised?.amount ?? 0) : 0;
  const amount = computeMissingRefund(payment, paymentUse, ownRefunds) - postponedAmount;
  if (paymentUse.bought === "pending")
    return `Paid, but the ${subjectName} still waits for payment.succeeded. Look for a pause or a dead letter.`;
  if (amount > 0)
    return `The ${subjectName} ${paymentUse.bought === "no" ? "did not come about" : "was cancelled"}, and ${formatCurrency("en", { amount, currency })} has not been refunded.`;
  if (lacksEarning(payment, paymentUse, earning))
    return "The job has ended, but its provider will not be paid until billing has handled job.status_changed. Look for a pause or a dead letter.";
  return ownRefunds.some(({ status, ref }) => status === "pending" && ref === null)
    ? "Its refund has not reached the provider. Look at the job send-refund."
    : undefined;
}

/**
 * Returns the update that marks the payment as stuck (`unhonoured`), clears that mark, or ends the checking
 * (`isAccountedFor`). The list is empty if nothing changes.
 */
function toUpdates(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  ownRefunds: readonly RefundDoc[],
  earning: EarningDoc | undefined,
  now: Date,
): AnyBulkWriteOperation<PaymentDoc>[] {
  const { _id, unhonoured } = payment;
  const reason = findProblem(payment, paymentUse, ownRefunds, earning);
  const isDone =
    paymentUse.isFinal &&
    !reason &&
    ownRefunds.every(({ status }) => status === "succeeded") &&
    computeMissingRefund(payment, paymentUse, ownRefunds) === 0;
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
    const ownRefunds = pageRefunds.filter(({ paymentId }) => paymentId === payment._id);
    const earning = pageEarnings.find(({ _id }) => _id === paymentUse?.jobId);
    return paymentUse
      ? toUpdates(payment, paymentUse, ownRefunds, earning, deps.clock())
      : [];
  });
  if (updates.length > 0)
    await store.inTransaction((tx) => payments(tx).bulkWrite(updates));
}

async function checkAll(tools: JobTools<"billing">, type: SubjectType): Promise<void> {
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
    // An outage of the other service is ignored, because the health check already reports it. New payments stay marked
    // as stuck until a later run has checked them.
    if (!isTransient(error)) throw error;
  }
}

export const checkPaymentsJob: JobKind<"billing"> = {
  kind: "check-payments",
  repeat: { cron: "* * * * *" },
  whilePaused:
    "Every new payment for a booking or job is listed as stuck, and a missing refund is not noticed.",
  async run(_job, tools) {
    for (const type of ["booking", "quote"] as const) await checkAll(tools, type);
    return async () => {};
  },
  ...untilDone,
};
