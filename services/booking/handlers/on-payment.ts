/** Updates bookings when billing reports the result of their payment. */
import type { HandlersOf, Tx } from "#backbone";
import { applyPayment, applyPaymentFailure } from "../bookings/payment.ts";
import { SYSTEM_ACTOR, setTimer } from "../bookings/timers.ts";
import { publishRefundDue, publishStatusChange } from "../events.ts";
import type { BookingDoc } from "../model.ts";
import { bookings, saveBooking } from "../repository.ts";

type PaymentSubject = { type: string; id: string };

const findSubjectBooking = async (
  tx: Tx<"booking">,
  { type, id }: PaymentSubject,
): Promise<BookingDoc | null> =>
  type === "booking" ? bookings(tx).findOne({ _id: id }) : null;

async function saveStatusChange(
  tx: Tx<"booking">,
  before: BookingDoc,
  after: BookingDoc,
): Promise<void> {
  await saveBooking(tx, after);
  publishStatusChange(tx, before, after, SYSTEM_ACTOR);
  await setTimer(tx, after);
}

async function savePaymentInfo(
  tx: Tx<"booking">,
  { _id, version }: BookingDoc,
  fields: Pick<BookingDoc, "refundedAmount" | "dispute">,
): Promise<void> {
  const changes = { ...fields, version: version + 1, updatedAt: tx.now };
  await bookings(tx).updateOne({ _id }, { $set: changes });
}

export const onPayment = {
  /**
   * Confirms the paid booking, or passes it on for approval. If the booking has expired or was cancelled in the
   * meantime, the payment is refunded.
   */
  "payment.succeeded": async ({ payload }, tx) => {
    const before = await findSubjectBooking(tx, payload.subject);
    const result = before && applyPayment(before, payload.paymentId, tx.now);
    if (!result) return;
    if (!result.isLate) return saveStatusChange(tx, before, result.booking);
    await saveBooking(tx, result.booking);
    publishRefundDue(tx, result.booking, result.reason, true);
  },
  "payment.failed": async ({ payload }, tx) => {
    const before = await findSubjectBooking(tx, payload.subject);
    const after = before && applyPaymentFailure(before, payload.reason, tx.now);
    if (after) await saveStatusChange(tx, before, after);
  },
  /**
   * Adds the refund to the booking's `refundedAmount`, which is only displayed. The status stays unchanged, because a
   * cancellation has already changed it where necessary.
   */
  "refund.issued": async ({ payload }, tx) => {
    const before = await findSubjectBooking(tx, payload.subject);
    if (before)
      await savePaymentInfo(tx, before, {
        refundedAmount: (before.refundedAmount ?? 0) + payload.amount,
      });
  },
  "payment.disputed": async ({ payload }, tx) => {
    const before = await findSubjectBooking(tx, payload.subject);
    if (before) await savePaymentInfo(tx, before, { dispute: payload.status });
  },
} satisfies HandlersOf<"booking">;
