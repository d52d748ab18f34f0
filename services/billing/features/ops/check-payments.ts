/**
 * The background job that finds stuck payments: somebody has paid for a booking or marketplace job, but got neither the
 * service nor a refund. It compares billing's data with that of the booking and marketplace services, so it also works
 * if an event was lost. It sends no money, and an operator decides what to do.
 * Payments for invoices need no check, because one transaction records the payment and pays the invoice.
 */
import type { AnyBulkWriteOperation, Filter } from "mongodb";
import { type JobKind, type JobTools, untilDone } from "#backbone";
import { inPages } from "#backbone/basics";
import { isTransient } from "#backbone/support";
import { formatCurrency } from "#shared/money";
import { MAX_PAYMENT_USES, type PaymentUse } from "#shared/payment-use";
import type { PaymentDoc, RefundDoc } from "../../documents/card-payments/model.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import {
  computeMissingRefund,
  loadPaymentUses,
  type SERVICE_BY_SUBJECT_TYPE,
} from "../../sources/bookings-and-jobs/refund-due.ts";
import { isWithheld } from "../../sources/card-settlement/refund.ts";
import { computeNetEarning, type EarningDoc } from "../../sources/payouts/model.ts";
import { earnings } from "../../sources/payouts/repository.ts";
import { hasUnpaidReturn } from "../../sources/payouts/sources.ts";
import {
  computeUnpaidEarning,
  lacksEarning,
  recordPayoutByHand,
} from "./missing-earning.ts";
import { pollStuckPayments } from "./stuck.ts";

type SubjectType = keyof typeof SERVICE_BY_SUBJECT_TYPE;

function describeMissingEarning(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  earning: EarningDoc | undefined,
  isPayoutHeld: boolean,
  now: Date,
): string | undefined {
  if (payment.isProviderPaidByHand || !lacksEarning(payment, paymentUse, earning))
    return undefined;
  const problem =
    "The job has ended, but its provider will not be paid until billing has handled job.status_changed. Look for a pause or a dead letter.";
  if (isPayoutHeld)
    return `${problem} Don't pay the provider yourself, because the customer's bank disputes the payment or has taken it back.`;
  const unpaidEarning = computeUnpaidEarning(payment, paymentUse, earning, now);
  const share = unpaidEarning
    ? formatCurrency("en", {
        amount: computeNetEarning(unpaidEarning),
        currency: payment.currency,
      })
    : "their share";
  return `${problem} "Paid another way" records that you have paid the provider ${share} by hand.`;
}

/**
 * Returns a description of what is wrong with the payment, or undefined if nothing is. Failed refunds are not reported
 * here, because they have their own list and alert.
 */
function findProblem(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  paymentRefunds: readonly RefundDoc[],
  missingEarning: string | undefined,
): string | undefined {
  const { subject, currency, dispute, promised } = payment;
  const subjectName = subject.type === "quote" ? "job" : "booking";
  const postponedAmount = dispute === "opened" ? (promised?.amount ?? 0) : 0;
  const missingRefundAmount =
    computeMissingRefund(payment, paymentUse, paymentRefunds) - postponedAmount;
  if (paymentUse.bought === "pending")
    return `Paid, but the ${subjectName} still waits for payment.succeeded. Look for a pause or a dead letter.`;
  const outcome = `The ${subjectName} ${paymentUse.bought === "no" ? "did not come about" : "was cancelled"}`;
  if (missingRefundAmount > 0)
    return isWithheld(payment) || payment.returnedAmount
      ? `${outcome}, and its refund is not booked. Don't pay it yourself, because the payer's bank has taken the money back.`
      : `${outcome}, and ${formatCurrency("en", { amount: missingRefundAmount, currency })} has not been refunded.`;
  if (missingEarning) return missingEarning;
  return !isWithheld(payment) &&
    paymentRefunds.some(({ status, ref }) => status === "pending" && ref === null)
    ? "Its refund has not reached the provider. Look at the job send-refund."
    : undefined;
}

/**
 * Returns the database update for a checked payment. If the payment has a problem, the update sets `unhonoured`, which
 * marks it as stuck. Otherwise the update clears that mark, and sets `isAccountedFor` if the refunds never need
 * checking again. After that, only a job's earning is checked, because an operator may have decided about a refund that
 * still looks missing. The list is empty if nothing changes.
 */
function buildStuckMarkUpdates(
  payment: PaymentDoc,
  paymentUse: PaymentUse,
  paymentRefunds: readonly RefundDoc[],
  earning: EarningDoc | undefined,
  isPayoutHeld: boolean,
  now: Date,
): AnyBulkWriteOperation<PaymentDoc>[] {
  const { _id, unhonoured, isAccountedFor = false } = payment;
  const missingEarning = describeMissingEarning(
    payment,
    paymentUse,
    earning,
    isPayoutHeld,
    now,
  );
  const reason = isAccountedFor
    ? missingEarning
    : findProblem(payment, paymentUse, paymentRefunds, missingEarning);
  const isDone = isAccountedFor
    ? paymentUse.bought !== "pending" && !lacksEarning(payment, paymentUse, earning)
    : paymentUse.isFinal &&
      !reason &&
      paymentRefunds.every(({ status }) => status === "succeeded") &&
      computeMissingRefund(payment, paymentUse, paymentRefunds) === 0;
  const doneFlag = isAccountedFor ? "isEarningChecked" : "isAccountedFor";
  if (!isDone && reason === unhonoured?.reason) return [];
  const update = reason
    ? { $set: { unhonoured: { since: unhonoured?.since ?? now, reason } } }
    : {
        $unset: { unhonoured: "" as const },
        ...(isDone && { $set: { [doneFlag]: true } }),
      };
  const filter = { _id, isAccountedFor: { $exists: isAccountedFor } };
  return [{ updateOne: { filter, update } }];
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
  const updates: AnyBulkWriteOperation<PaymentDoc>[] = [];
  for (const payment of page) {
    const { _id, isProviderPaidByHand } = payment;
    const paymentUse = usesByPaymentId.get(_id);
    if (!paymentUse) continue;
    const paymentRefunds = pageRefunds.filter(({ paymentId }) => paymentId === _id);
    const earning = pageEarnings.find(({ _id }) => _id === paymentUse.jobId);
    const now = deps.clock();
    // Data of release 1.7.0 have only a note that an operator has paid the provider, so the payout is booked here.
    if (isProviderPaidByHand && computeUnpaidEarning(payment, paymentUse, earning, now))
      await store.inTransaction(async (tx) => {
        const currentPayment = await payments(tx).findOne({ _id });
        if (currentPayment) await recordPayoutByHand(tx, currentPayment, paymentUse);
      });
    const isPayoutHeld =
      payment.dispute === "opened" || (await hasUnpaidReturn(store.db, payment));
    updates.push(
      ...buildStuckMarkUpdates(
        payment,
        paymentUse,
        paymentRefunds,
        earning,
        isPayoutHeld,
        now,
      ),
    );
  }
  if (updates.length > 0)
    await store.inTransaction((tx) => payments(tx).bulkWrite(updates));
}

async function checkAllPayments(
  tools: JobTools<"billing">,
  type: SubjectType,
  filter: Filter<PaymentDoc>,
): Promise<void> {
  const cursor = payments(tools.store.db)
    .find({ status: "succeeded", "subject.type": type, ...filter })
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
    for (const type of ["booking", "quote"] as const)
      await checkAllPayments(tools, type, { isAccountedFor: { $exists: false } });
    await checkAllPayments(tools, "quote", {
      isAccountedFor: true,
      isEarningChecked: { $exists: false },
    });
    return pollStuckPayments;
  },
  ...untilDone,
};
