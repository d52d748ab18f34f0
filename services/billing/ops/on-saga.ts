/** Handles an operator's intervention in a stuck booking, job or invoice, which may be waiting on a payment or refund. */
import type { HandlersOf, Tx } from "#backbone";
import { scheduleRefundsDue } from "../bookings-and-jobs/refund-due.ts";
import { isOver } from "../card-payments/decisions.ts";
import { lookAt } from "../card-payments/look.ts";
import { holdOf, type Subject } from "../card-payments/model.ts";
import { payments, refunds } from "../card-payments/repository.ts";
import { withdrawPayment } from "../card-payments/withdraw.ts";
import { sendAgain } from "./refunds.ts";

/** Polls pending payments immediately, retries failed refunds, and makes those whose event was lost. */
async function moveMoney(tx: Tx<"billing">, subject: Subject): Promise<void> {
  await scheduleRefundsDue(tx, subject);
  for (const payment of await payments(tx).find({ "subject.id": subject.id }).toArray()) {
    if (!isOver(payment)) await tx.reschedule(lookAt(payment, tx.now));
    for (const refund of await refunds(tx)
      .find({ paymentId: payment._id, status: "failed" })
      .toArray())
      await sendAgain(tx, payment, refund);
  }
}

export const onSaga = {
  "saga.resumed": ({ payload }, tx) => moveMoney(tx, payload.subject),
  /** The service that owns the booking or job decides on refunds. An invoice stays open, to be paid another way. */
  "saga.compensated": async ({ payload: { subject } }, tx) => {
    await moveMoney(tx, subject);
    if (subject.type === "invoice") await withdrawPayment(tx, holdOf(subject));
  },
} satisfies HandlersOf<"billing">;
