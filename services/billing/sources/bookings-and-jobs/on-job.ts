/**
 * Handles the money of marketplace jobs. When a job is done, the service provider earns the customer's payment minus
 * the commission. When a job is cancelled, or its dispute is decided in part, the customer gets the refund that the
 * marketplace has calculated.
 */
import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { toSubjectKey } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { withdrawPayment } from "../../documents/card-payments/withdraw.ts";
import { buildInvoiceJob } from "../card-settlement/invoice-payment.ts";
import { updateJobBill } from "../job-bills/update-bill.ts";
import { postEarning, postEarningReversal } from "../payouts/entries.ts";
import {
  applyJobEventToEarning,
  deductRefunds,
  type JobEvent,
} from "../payouts/model.ts";
import { earnings } from "../payouts/repository.ts";
import { scheduleRefundChecks, sendMissingRefund } from "./refund-due.ts";

const findPaymentById = (tx: Tx<"billing">, _id: string) => payments(tx).findOne({ _id });

async function updateEarning(tx: Tx<"billing">, jobEvent: JobEvent): Promise<void> {
  const previousEarning = await earnings(tx).findOne({ _id: jobEvent.jobId });
  const updatedEarning = applyJobEventToEarning(previousEarning, jobEvent, tx.now);
  if (!updatedEarning) return;
  const payment = await findPaymentById(tx, updatedEarning.paymentId);
  const netEarning = payment
    ? deductRefunds(updatedEarning, payment, tx.now)
    : updatedEarning;
  const { _id, ...fields } = netEarning;
  await earnings(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
  if (previousEarning?.status === "payable")
    await postEarningReversal(tx, previousEarning);
  if (netEarning.status !== "payable") return;
  await postEarning(tx, netEarning);
  await tx.schedule(buildInvoiceJob(netEarning.paymentId));
}

/** Books a job's new status. A partial decision arrives as two events, of which the second changes nothing. */
async function applyJobStatus(
  { payload, timestamp }: IncomingEvent<"job.status_changed" | "job.price_reduced">,
  tx: Tx<"billing">,
): Promise<void> {
  if (payload.onAccount) return updateJobBill(tx, payload);
  const { jobId, quoteId, from, to, paymentId, refundAmount } = payload;
  if (from === "payment_pending" && to === "cancelled") {
    const subject = { type: "quote" as const, id: quoteId };
    // The job was cancelled while it awaited payment. The customer may in fact have paid, if the marketplace failed
    // to handle `payment.succeeded`, so schedule a check for a payment to refund.
    await scheduleRefundChecks(tx, subject);
    // If the payment still succeeds after it is withdrawn, the handler of `job.refused` refunds it.
    return withdrawPayment(tx, toSubjectKey(subject));
  }
  // A refund that finds the earning uncut notifies the provider. That is wanted for a partial decision, but not for a
  // cancellation, which has its own notification.
  if (to === "cancelled") await updateEarning(tx, payload);
  const payment = refundAmount && paymentId && (await findPaymentById(tx, paymentId));
  if (payment)
    await sendMissingRefund(tx, payment, {
      bought: "yes",
      refundAmount,
      cancelledAt: timestamp.toISOString(),
      jobId,
    });
  if (to !== "cancelled") await updateEarning(tx, payload);
}

export const onJob = {
  "job.booked": ({ payload }, tx) =>
    updateEarning(tx, {
      ...payload,
      startsAt: payload.from,
      from: "payment_pending",
      to: "booked",
      refundAmount: null,
    }),
  "job.status_changed": applyJobStatus,
  "job.price_reduced": applyJobStatus,
  /** Refunds a payment whose marketplace job could not be booked, for example because the payment arrived too late. */
  "job.refused": async ({ payload }, tx) => {
    const payment = await findPaymentById(tx, payload.paymentId);
    if (payment) await sendMissingRefund(tx, payment, { bought: "no" });
  },
} satisfies HandlersOf<"billing">;
