import {
  conflict,
  errorsOf,
  forbidden,
  invalid,
  UnavailableError,
  unavailable,
} from "#backbone/basics";
import { decimal, type Money } from "#shared/money";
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
  "No refund is missing: the payment has bought what it was for, is refunded, has not succeeded, or an operator has kept the money.",
);
export const PaymentUnconfirmedError = conflict(
  "PAYMENT_UNCONFIRMED",
  "The booking or job still waits for this payment. Resume its service or replay the dead letter payment.succeeded. If the hold ends instead, the payment is refunded.",
);
export const RefundTooHighError = conflict(
  "REFUND_TOO_HIGH",
  (rest: Money) => `Only ${decimal(rest)} ${rest.currency} are left to refund.`,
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

export const AmountTooSmallError = invalid(
  "AMOUNT_TOO_SMALL",
  (least: Money) =>
    fillReason(REASONS.amountTooSmall, `${decimal(least)} ${least.currency}`),
  ({ amount }) => ({ minimum: amount }),
);

/** The provider understood the request and rejected it. `isUnknown`: it does not have what was asked for. */
export const ProviderRefusedError = conflict(
  "PROVIDER_REFUSED",
  (reason: string, _isUnknown?: boolean) =>
    `The payment provider has refused it: ${reason}`,
  (_reason: string, isUnknown?: boolean) => (isUnknown ? { isUnknown } : {}),
);
export const isUnknownThere = (error: unknown): boolean =>
  error instanceof ProviderRefusedError && error.data.isUnknown === true;
/** Neither Stripe nor a sandbox is set up. */
export const PaymentsOffError = unavailable(
  "PAYMENTS_OFF",
  "Nothing can be paid here at the moment: no payment provider is set up (STRIPE_SECRET_KEY).",
  { tellReason: true },
);
/**
 * There was no usable response, so the outcome is unknown. Retry with the same idempotency key.
 * @param isKeySpent the provider will give this answer for as long as it remembers the key
 */
export const providerUnavailable = (provider: string, isKeySpent = false) =>
  new UnavailableError(
    `The payment provider (${provider}) does not answer at the moment. Try again.`,
    {
      retryAfter: 5,
      ...(isKeySpent && { isKeySpent }),
    },
  );

export type Refusal = "unsigned" | "old" | "forged" | "malformed" | "unexpected";
const REFUSALS: Readonly<Record<Refusal, string>> = {
  unsigned: "The webhook has no signature that can be read.",
  old: "The webhook was signed more than five minutes ago, or in the future: check the clocks.",
  forged: "The signature does not belong to this body: check the signing secret.",
  malformed: "The webhook is signed, and is no event.",
  unexpected: "No payments go to this provider here, so nothing is expected of it.",
};
/** The webhook is not authentic, or is too old. */
export const WebhookRefusedError = errorsOf(400)(
  "WEBHOOK_REFUSED",
  (why: Refusal) => REFUSALS[why],
  (why) => ({ why }),
);
