/**
 * Handles an operator's decision to resume or undo a stuck booking, job or invoice, which may be waiting for a payment
 * or refund.
 */
import type { HandlersOf, Tx } from "#backbone";
import { hasFinalStatus } from "../../documents/card-payments/decisions.ts";
import {
  type PaymentSubject,
  toSubjectKey,
} from "../../documents/card-payments/model.ts";
import { buildPollJob } from "../../documents/card-payments/poll-job.ts";
import { payments, refunds } from "../../documents/card-payments/repository.ts";
import { withdrawPayment } from "../../documents/card-payments/withdraw.ts";
import { scheduleRefundChecks } from "../../sources/bookings-and-jobs/refund-due.ts";
import { resendRefund } from "./refunds.ts";

/**
 * Restarts everything that may be stuck for this booking, quote or invoice. It schedules a check for refunds that are
 * missing because an event was lost, polls pending payments immediately, and retries failed refunds.
 */
async function resumePayments(tx: Tx<"billing">, subject: PaymentSubject): Promise<void> {
  await scheduleRefundChecks(tx, subject);
  for (const payment of await payments(tx).find({ "subject.id": subject.id }).toArray()) {
    if (!hasFinalStatus(payment)) await tx.reschedule(buildPollJob(payment, tx.now));
    for (const refund of await refunds(tx)
      .find({ paymentId: payment._id, status: "failed" })
      .toArray())
      await resendRefund(tx, payment, refund);
  }
}

export const onSaga = {
  "saga.resumed": ({ payload }, tx) => resumePayments(tx, payload.subject),
  /**
   * Handles an operator's decision to abort a stuck booking, job or invoice payment. Stuck refunds and polls are
   * restarted, and the booking or marketplace service decides on any new refund. For an invoice, the pending online
   * payment is also withdrawn, so that the invoice can be paid in another way.
   */
  "saga.compensated": async ({ payload: { subject } }, tx) => {
    await resumePayments(tx, subject);
    if (subject.type === "invoice") await withdrawPayment(tx, toSubjectKey(subject));
  },
} satisfies HandlersOf<"billing">;
