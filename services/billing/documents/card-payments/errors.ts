import {
  conflict,
  errorsOf,
  forbidden,
  invalid,
  UnavailableError,
  unavailable,
} from "#backbone/basics";
import { type Money, toDecimalString } from "#shared/money";
import { fillReason, REASONS } from "#shared/reasons";
import type { PaymentStatus, RefundStatus } from "./model.ts";

export const AlreadyPaidError = conflict("ALREADY_PAID", "This is paid already.");
export const PaymentEndedError = conflict(
  "PAYMENT_ENDED",
  (status: PaymentStatus) => `The payment is ${status}, and can't be paid any more.`,
);
export const PaymentExpiredError = conflict(
  "PAYMENT_EXPIRED",
  (expiresAt: Date) => `This had to be paid before ${expiresAt.toISOString()}.`,
);
export const PaymentUnderWayError = conflict(
  "PAYMENT_UNDER_WAY",
  "The payment is on its way: wait for it instead of paying again.",
);
export const NotPayerError = forbidden(
  "NOT_THE_PAYER",
  "Only who is asked to pay can pay here.",
);
export const NothingToRefundError = conflict(
  "NOTHING_TO_REFUND",
  (status: PaymentStatus) =>
    `The payment is ${status}: nothing was charged that could go back.`,
);
export const NoRefundDueError = conflict(
  "NO_REFUND_DUE",
  "No refund is missing: the payment has bought what it was for, is refunded, has not succeeded, or an operator has recorded that it was paid another way.",
);
export const PaymentUnconfirmedError = conflict(
  "PAYMENT_UNCONFIRMED",
  "The booking or job still waits for this payment. Resume its service or replay the dead letter payment.succeeded. If the hold ends instead, the payment is refunded.",
);
export const RefundTooHighError = conflict(
  "REFUND_TOO_HIGH",
  (refundable: Money) =>
    `Only ${toDecimalString(refundable)} ${refundable.currency} are left to refund.`,
  ({ amount }) => ({ rest: amount }),
);
export const PaymentDisputedError = conflict(
  "PAYMENT_DISPUTED",
  "The payer's bank has taken the money back until the dispute is decided: nothing can be refunded before.",
);
export const RefundNotFailedError = conflict(
  "REFUND_NOT_FAILED",
  (status: RefundStatus) =>
    `The refund is ${status}; only a failed one is sent again, or paid in another way.`,
);
export const FailedRefundUndecidedError = conflict(
  "FAILED_REFUND_UNDECIDED",
  (failed: Money) =>
    `A refund of ${toDecimalString(failed)} ${failed.currency} has failed. Set resend to true to send it again, or to false to make a new refund in addition.`,
);
export const ResendTooHighError = conflict(
  "RESEND_TOO_HIGH",
  (failed: Money) =>
    `Refunds of ${toDecimalString(failed)} ${failed.currency} have failed, and no more than that can be sent again.`,
);
export const NotPaidTwiceError = conflict(
  "NOT_PAID_TWICE",
  (owed: Money) =>
    `No second payment covers this refund, so ${toDecimalString(owed)} ${owed.currency} of the invoice would be owed again. Choose another reason, or confirm with reopenInvoice.`,
  (owed) => ({ conflicts: [owed] }),
);

export const AmountTooSmallError = invalid(
  "AMOUNT_TOO_SMALL",
  (minimum: Money) =>
    fillReason(REASONS.amountTooSmall, `${toDecimalString(minimum)} ${minimum.currency}`),
  ({ amount }) => ({ minimum: amount }),
);

/**
 * The payment provider understood the request and rejected it. `isUnknown` is set if the provider doesn't know the
 * requested object, such as a payment.
 */
export const ProviderRefusedError = conflict(
  "PROVIDER_REFUSED",
  (reason: string, _isUnknown?: boolean) =>
    `The payment provider has refused it: ${reason}`,
  (_reason: string, isUnknown?: boolean) => (isUnknown ? { isUnknown } : {}),
);
export const isUnknownAtProvider = (error: unknown): boolean =>
  error instanceof ProviderRefusedError && error.data.isUnknown === true;
/** Thrown if the needed payment provider (Stripe or the sandbox) is not configured. */
export const PaymentsOffError = unavailable(
  "PAYMENTS_OFF",
  "Nothing can be paid here at the moment: no payment provider is set up (STRIPE_SECRET_KEY).",
  { tellReason: true },
);
/**
 * Creates the error for a request that got no usable response from the payment provider. The request may have been
 * carried out, so retry it with the same idempotency key.
 * @param isKeySpent true if the provider will repeat this failure for as long as it remembers the idempotency key
 * @param cause what went wrong. Only operators read it, because clients get a fixed text for every outage.
 */
export const createProviderUnavailableError = (
  provider: string,
  isKeySpent = false,
  cause = "no response",
) =>
  new UnavailableError(`The payment provider (${provider}) is unavailable: ${cause}.`, {
    retryAfter: 5,
    ...(isKeySpent && { isKeySpent }),
  });

/**
 * Creates the error for a request that the API key has no permission for. It counts as an outage, so that background
 * jobs wait for a corrected key. Unlike after an outage, the request has certainly not been carried out.
 */
export const createKeyForbiddenError = (provider: string) =>
  new UnavailableError(
    `The API key for the payment provider (${provider}) lacks a permission for this request.`,
    { retryAfter: 5, isForbidden: true },
  );
export const isKeyForbidden = (error: unknown): boolean =>
  error instanceof UnavailableError && error.data.isForbidden === true;

export type RefusalReason = "unsigned" | "old" | "forged" | "malformed" | "unexpected";
const REFUSAL_MESSAGES: Readonly<Record<RefusalReason, string>> = {
  unsigned: "The webhook has no signature that can be read.",
  old: "The webhook was signed more than five minutes ago, or in the future: check the clocks.",
  forged: "The signature does not belong to this body: check the signing secret.",
  malformed: "The webhook is signed, and is no event.",
  unexpected: "No payments go to this provider here, so nothing is expected of it.",
};
/** Rejects a webhook with status 400, for example because its signature is wrong or too old. */
export const WebhookRefusedError = errorsOf(400)(
  "WEBHOOK_REFUSED",
  (reason: RefusalReason) => REFUSAL_MESSAGES[reason],
  (reason) => ({ why: reason }),
);
