/** Updates bookings when billing reports the result of their payment. */
import type { HandlersOf, Tx } from "#backbone";
import { pay, payFailed } from "../bookings/payment.ts";
import { SYSTEM, setTimer } from "../bookings/timers.ts";
import { publishRefundDue, publishStep } from "../events.ts";
import type { BookingDoc } from "../model.ts";
import { bookings, saveBooking } from "../repository.ts";

type Subject = { type: string; id: string };

const bookingOf = async (
  tx: Tx<"booking">,
  { type, id }: Subject,
): Promise<BookingDoc | null> =>
  type === "booking" ? bookings(tx).findOne({ _id: id }) : null;

async function change(
  tx: Tx<"booking">,
  before: BookingDoc,
  after: BookingDoc,
): Promise<void> {
  await saveBooking(tx, after);
  publishStep(tx, before, after, SYSTEM);
  await setTimer(tx, after);
}

async function show(
  tx: Tx<"booking">,
  { _id, version }: BookingDoc,
  incoming: Pick<BookingDoc, "refundedAmount" | "dispute">,
): Promise<void> {
  const changes = { ...incoming, version: version + 1, updatedAt: tx.now };
  await bookings(tx).updateOne({ _id }, { $set: changes });
}

export const onPayment = {
  /** Confirms the booking. If its hold has ended in the meantime, the payment is refunded. */
  "payment.succeeded": async ({ payload }, tx) => {
    const before = await bookingOf(tx, payload.subject);
    const paid = before && pay(before, payload.paymentId, tx.now);
    if (!paid) return;
    if (!paid.late) return change(tx, before, paid.booking);
    await saveBooking(tx, paid.booking);
    publishRefundDue(tx, paid.booking, paid.reason, true);
  },
  "payment.failed": async ({ payload }, tx) => {
    const before = await bookingOf(tx, payload.subject);
    const after = before && payFailed(before, payload.reason, tx.now);
    if (after) await change(tx, before, after);
  },
  /** Records refunds for display. Whoever requested them has already handled the consequences. */
  "refund.issued": async ({ payload }, tx) => {
    const before = await bookingOf(tx, payload.subject);
    if (before)
      await show(tx, before, {
        refundedAmount: (before.refundedAmount ?? 0) + payload.amount,
      });
  },
  "payment.disputed": async ({ payload }, tx) => {
    const before = await bookingOf(tx, payload.subject);
    if (before) await show(tx, before, { dispute: payload.status });
  },
} satisfies HandlersOf<"booking">;
