import { managersOf } from "../directory.ts";
import type { Rules } from "../notifying.ts";

const about = (paymentId: string) => ({ type: "payment", id: paymentId });

export const onPayment = {
  "payment.succeeded": async (event) => {
    const { paymentId, payerId, amount, currency } = event.payload;
    const variables = { paid: { amount, currency } };
    return [
      {
        to: [payerId],
        template: "payment_succeeded",
        variables,
        subject: about(paymentId),
      },
    ];
  },
  /** Failed payments of bookings have their own notification. One of an invoice is cancelled when it was paid in another way. */
  "payment.failed": async (event) => {
    const { paymentId, payerId, amount, currency, subject, code } = event.payload;
    const isCancelled = subject.type === "invoice" && code === "cancelled";
    if (subject.type === "booking" || isCancelled) return [];
    const variables = { asked: { amount, currency }, reason: code };
    return [
      {
        to: [payerId],
        template: "payment_failed",
        variables,
        subject: about(paymentId),
      },
    ];
  },
  "refund.issued": async (event) => {
    const { paymentId, payerId, amount, currency } = event.payload;
    const variables = { refund: { amount, currency } };
    return [
      {
        to: [payerId],
        template: "refund_issued",
        variables,
        subject: about(paymentId),
      },
    ];
  },
  "payment.disputed": async (event, tx) => {
    const { paymentId, buildingId, amount, currency, status } = event.payload;
    const variables = { disputed: { amount, currency }, status };
    return [
      {
        to: await managersOf(tx, buildingId),
        template: "payment_disputed",
        variables,
        subject: about(paymentId),
      },
    ];
  },
} satisfies Partial<Rules>;
