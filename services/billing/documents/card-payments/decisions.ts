/**
 * Pure functions that derive a payment's next state from its state at the payment provider, and decide when to poll the
 * provider again.
 */

import { DAY_MS, later, MINUTE_MS } from "#backbone/basics";
import { REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import type { FailureCode, PaymentDoc } from "./model.ts";
import type { RemotePayment } from "./provider.ts";
import { paymentStates } from "./states.ts";

/**
 * A payment fails after this many declined attempts, so that nobody can use it to try out stolen cards. Stripe reports
 * no such count, and limits the attempts itself.
 */
export const MAX_DECLINES = 5;

const FAILURE_REASONS: Readonly<Record<FailureCode, string>> = {
  declined: REASONS.cardDeclined,
  expired: REASONS.notPaidInTime,
  cancelled: REASONS.paymentCancelled,
};

export const hasFinalStatus = ({ status }: Pick<PaymentDoc, "status">): boolean =>
  paymentStates.steps[status].length === 0;

export const isExpired = (
  { expiresAt }: Pick<PaymentDoc, "expiresAt">,
  now: Date,
): boolean => expiresAt !== null && expiresAt <= now;

/**
 * An unpaid payment without a deadline is cancelled after this long without a change. It is 14 days because verifying a
 * payer's bank account for a direct debit can take ten.
 */
const ABANDON_AFTER_MS = 14 * DAY_MS;

/**
 * Returns the reason why a pending payment must be cancelled at the payment provider, or undefined if it may continue.
 * A reason is returned even if the provider already reports the payment as cancelled. An earlier poll may have
 * cancelled it and then crashed before saving the reason.
 */
export function findCancelReason(
  payment: PaymentDoc,
  remotePayment: Pick<RemotePayment, "status" | "declines">,
  now: Date,
): FailureCode | undefined {
  if (
    hasFinalStatus(payment) ||
    remotePayment.status === "succeeded" ||
    remotePayment.status === "processing"
  )
    return undefined;
  if (payment.withdrawn) return "cancelled";
  // If the stored status is `processing` but the provider's status has left `processing` without success, the bank has
  // declined a slow payment such as a direct debit. One such decline is enough to fail the payment.
  if (remotePayment.declines >= MAX_DECLINES || payment.status === "processing")
    return "declined";
  if (isExpired(payment, now)) return "expired";
  const isAbandoned =
    payment.expiresAt === null && later(payment.updatedAt, ABANDON_AFTER_MS) <= now;
  return isAbandoned ? "cancelled" : undefined;
}

/**
 * Returns the payment updated to the state that the payment provider reports. A payment with a final status is never
 * changed.
 * @param cancelReason why billing has cancelled the payment, if it has
 * @returns the same object if nothing has changed
 */
export function applyRemoteState(
  payment: PaymentDoc,
  remotePayment: RemotePayment,
  cancelReason: FailureCode | undefined,
  now: Date,
): PaymentDoc {
  if (hasFinalStatus(payment)) return payment;
  const updatedPayment = revise(payment, now);
  const wasProcessing = payment.status === "processing";
  if (remotePayment.status === "succeeded")
    return {
      ...updatedPayment,
      status: "succeeded",
      paidAt: choosePaidAt(remotePayment, wasProcessing, now),
      failure: null,
    };
  if (remotePayment.status === "cancelled")
    return wasProcessing && cancelReason === "declined"
      ? endAsUnpaid(
          updatedPayment,
          cancelReason,
          remotePayment.declined ?? REASONS.paymentRefused,
        )
      : endAsUnpaid(updatedPayment, cancelReason ?? "cancelled");
  const failure =
    remotePayment.declined === null
      ? null
      : { code: "declined" as const, reason: remotePayment.declined };
  const status =
    remotePayment.status === "processing" || wasProcessing
      ? "processing"
      : "requires_action";
  return status === payment.status && failure?.reason === payment.failure?.reason
    ? payment
    : { ...updatedPayment, status, failure };
}

/**
 * Returns when the payment was paid. A payment that was `processing`, such as a direct debit, gets the current time,
 * because the provider reports only when it began.
 */
const choosePaidAt = (
  { paidAt }: RemotePayment,
  wasProcessing: boolean,
  now: Date,
): Date => (!wasProcessing && paidAt && paidAt < now ? paidAt : now);

/**
 * Returns a cancelled copy of the payment, without asking the payment provider. Use it for a payment that was never
 * started at the provider, or that the provider doesn't know.
 */
export const cancelLocally = (payment: PaymentDoc, now: Date): PaymentDoc =>
  endAsUnpaid(revise(payment, now), payment.withdrawn ? "cancelled" : "expired");

export const endAsUnpaid = (
  payment: PaymentDoc,
  code: FailureCode,
  reason = FAILURE_REASONS[code],
): PaymentDoc => ({
  ...payment,
  status: code === "declined" ? "failed" : "cancelled",
  failure: { code, reason },
});

const FIRST_POLL_DELAYS_MINUTES = [1, 5, 30];
/** The number of polls in about the first day: three quick polls, then 24 hourly polls. Later polls are daily. */
export const FIRST_DAY_POLLS = 27;
/**
 * Polling ends after this many polls. They take about half a year, which is longer than a dispute lasts. A webhook
 * restarts the count.
 */
export const MAX_POLLS = 210;
/**
 * A payment gets an extra poll this long before it expires. If the payer has paid but the webhook was lost, billing
 * then notices the success before the reserved booking or job is given up as unpaid.
 */
const POLL_BEFORE_EXPIRY_MS = 30_000;

/**
 * Returns when to poll a pending payment next, in case a webhook was lost. The first three delays are 1, 5 and 30
 * minutes. Then polls are hourly for a day, and daily after that. The payment is also polled just before its deadline
 * and at its deadline.
 */
export function computeNextPollTime(
  { expiresAt }: Pick<PaymentDoc, "expiresAt">,
  pollCount: number,
  now: Date,
): Date {
  const minutes =
    FIRST_POLL_DELAYS_MINUTES[pollCount] ?? (pollCount < FIRST_DAY_POLLS ? 60 : 24 * 60);
  const regularPollTime = now.getTime() + minutes * MINUTE_MS;
  const deadline = expiresAt?.getTime() ?? 0;
  const deadlinePolls = [deadline - POLL_BEFORE_EXPIRY_MS, deadline].filter(
    (time) => time > now.getTime(),
  );
  return new Date(Math.min(regularPollTime, ...deadlinePolls));
}

/**
 * After this many polls, billing stops waiting for the payment provider to report its fee. The fee is then probably in
 * another currency than the payment, and such fees are never reported to billing.
 */
const MAX_FEE_POLLS = 4;

/**
 * Returns when to poll the payment again, or undefined if polling ends. A successful payment is still polled while a
 * dispute or refund is open, and a few more times if its fee is unknown.
 */
export function decideNextPoll(
  payment: PaymentDoc,
  {
    fee,
    refunds = [],
  }: Pick<RemotePayment, "fee"> & Partial<Pick<RemotePayment, "refunds">>,
  pollCount: number,
  now: Date,
): Date | undefined {
  if (pollCount >= MAX_POLLS) return undefined;
  if (!hasFinalStatus(payment)) return computeNextPollTime(payment, pollCount, now);
  if (payment.status !== "succeeded") return undefined;
  if (payment.dispute === "opened" || refunds.some(({ status }) => status === "pending"))
    return later(now, DAY_MS);
  return fee === null && pollCount < MAX_FEE_POLLS
    ? computeNextPollTime({ expiresAt: null }, pollCount, now)
    : undefined;
}
