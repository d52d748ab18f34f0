import { findManagers } from "../directory/directory.ts";
import type { NoticeRules } from "../planning/notifying-handlers.ts";

const toSubject = (paymentId: string) => ({ type: "payment", id: paymentId }) as const;

/**
 * For each kind of purchase, the template of another e-mail that already confirms the payment, or false if there is
 * none. A payer who gets that e-mail gets no separate e-mail about the payment.
 */
const PAYMENT_CONFIRMATION_TEMPLATES = {
  booking: "invoice_issued",
  quote: "job_booked",
  invoice: false,
} as const;
/**
 * For each kind of purchase, the template of another e-mail that already announces the refund, or false if there is
 * none.
 */
const REFUND_NOTICE_TEMPLATES = {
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
        coveredBy: PAYMENT_CONFIRMATION_TEMPLATES[subject.type],
        variables,
        subject: toSubject(paymentId),
      },
    ];
  },
  /**
   * Notifies the payer of a failed payment, with two exceptions. For a booking, the booking's own notification reports
   * the failure. For an invoice, the code "cancelled" only means that the invoice was paid in another way.
   */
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
        subject: toSubject(paymentId),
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
      isByBank,
    } = event.payload;
    const variables = {
      refund: { amount, currency },
      paidFor: subject,
      ...(isByBank && { isByBank }),
    };
    return [
      {
        to: [payerId],
        template: "refund_issued",
        coveredBy: isPromised && !isByBank && REFUND_NOTICE_TEMPLATES[subject.type],
        variables,
        subject: toSubject(paymentId),
      },
    ];
  },
  "refund.failed": async (event, tx) => {
    const { paymentId, payerId, buildingId, amount, currency, subject } = event.payload;
    const variables = { refund: { amount, currency }, paidFor: subject };
    const sharedFields = { variables, subject: toSubject(paymentId) };
    const managers = await findManagers(tx, buildingId);
    const payers = [payerId].filter((id) => id && !managers.includes(id));
    return [
      { to: payers, template: "refund_failed", ...sharedFields },
      { to: managers, template: "resident_refund_failed", ...sharedFields },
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
    const sharedFields = { variables, subject: toSubject(paymentId) };
    const managers = (await findManagers(tx, buildingId)).filter((id) => id !== payerId);
    return [
      { to: [payerId], template: "payment_returned", ...sharedFields },
      { to: managers, template: "resident_payment_returned", ...sharedFields },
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
        subject: toSubject(paymentId),
      },
    ];
  },
  /**
   * Notifies the managers of a disputed payment. A bounced direct debit is skipped, because nobody has disputed it, and
   * the event `payment.returned` reports it.
   */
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
        to: await findManagers(tx, buildingId),
        template: "payment_disputed",
        variables,
        subject: toSubject(paymentId),
      },
    ];
  },
} satisfies Partial<NoticeRules>;
