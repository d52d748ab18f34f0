import { managersOf } from "../directory.ts";
import type { Rules } from "../notifying.ts";

const about = (paymentId: string) => ({ type: "payment", id: paymentId });

/** The e-mails that confirm a payment, and those that announce a refund. */
const AFTER_PAYMENT = {
  booking: "invoice_issued",
  quote: "job_booked",
  invoice: false,
} as const;
const BEFORE_REFUND = {
  booking: "booking_cancelled",
  quote: "job_status_changed",
  invoice: false,
} as const;

export const onPayment = {
  "payment.succeeded": async (event) => {
    const { paymentId, payerId, amount, currency, subject } = event.payload;
    const variables = { paid: { amount, currency }, paidFor: subject };
    return [
      {
        to: [payerId],
        template: "payment_succeeded",
        coveredBy: AFTER_PAYMENT[subject.type],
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
    const variables = { asked: { amount, currency }, reason: code, paidFor: subject };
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
    const {
      paymentId,
      payerId,
      amount,
      currency,
      subject,
      isPromised = false,
    } = event.payload;
    const variables = { refund: { amount, currency }, paidFor: subject };
    return [
      {
        to: [payerId],
        template: "refund_issued",
        coveredBy: isPromised && BEFORE_REFUND[subject.type],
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
