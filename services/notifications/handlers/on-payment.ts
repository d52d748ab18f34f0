import { managersOf } from "../directory/directory.ts";
import type { Rules } from "../planning/notifying-handlers.ts";

const about = (paymentId: string) => ({ type: "payment", id: paymentId }) as const;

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
    const reason = event.payload.wasProcessing && code === "declined" ? "refused" : code;
    const variables = { asked: { amount, currency }, reason, paidFor: subject };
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
  "payment.returned": async (event, tx) => {
    const { paymentId, payerId, buildingId, amount, currency, kind, subject } =
      event.payload;
    const variables = {
      returned: { amount, currency },
      isBounce: kind === "bounce",
      paidFor: subject,
    };
    const told = { variables, subject: about(paymentId) };
    const managers = (await managersOf(tx, buildingId)).filter((id) => id !== payerId);
    return [
      { to: [payerId], template: "payment_returned", ...told },
      { to: managers, template: "resident_payment_returned", ...told },
    ];
  },
  "payment.reinstated": async (event) => {
    const { paymentId, payerId, amount, currency, subject } = event.payload;
    const variables = { paid: { amount, currency }, paidFor: subject };
    return [
      {
        to: [payerId],
        template: "payment_reinstated",
        variables,
        subject: about(paymentId),
      },
    ];
  },
  /** Nobody disputes a debit that bounces; `payment.returned` tells of it. */
  "payment.disputed": async (event, tx) => {
    const { paymentId, buildingId, amount, currency, status, kind } = event.payload;
    if (kind === "bounce") return [];
    const variables = {
      disputed: { amount, currency },
      status,
      isInquiry: kind === "inquiry",
    };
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
