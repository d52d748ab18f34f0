/** Derives a payment's next state from its state at the provider. Pure. */

import { DAY_MS, later, MINUTE_MS } from "#backbone/basics";
import { REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import type { FailureCode, PaymentDoc } from "./model.ts";
import type { Seen } from "./provider.ts";
import { paymentStates } from "./states.ts";

/** Limits card testing. */
export const MAX_DECLINES = 5;

const FAILURES: Readonly<Record<FailureCode, string>> = {
  declined: REASONS.cardDeclined,
  expired: REASONS.notPaidInTime,
  cancelled: REASONS.paymentCancelled,
};

export const isOver = ({ status }: Pick<PaymentDoc, "status">): boolean =>
  paymentStates.steps[status].length === 0;

export const isExpired = (
  { expiresAt }: Pick<PaymentDoc, "expiresAt">,
  now: Date,
): boolean => expiresAt !== null && expiresAt <= now;

/** A payment without a deadline is given up after this long. Verifying a bank account can take ten days. */
const ABANDONED_MS = 14 * DAY_MS;

/**
 * The reason to cancel a pending payment at the provider, or undefined if there is none. It also applies to a payment
 * already cancelled there, since an earlier run may have crashed before recording that.
 */
export function endOf(
  payment: PaymentDoc,
  seen: Pick<Seen, "status" | "declines">,
  now: Date,
): FailureCode | undefined {
  if (isOver(payment) || seen.status === "succeeded" || seen.status === "processing")
    return undefined;
  if (payment.withdrawn) return "cancelled";
  // A payment that falls back from `processing` was declined late by the bank. It fails without waiting for another
  // card.
  if (seen.declines >= MAX_DECLINES || payment.status === "processing") return "declined";
  if (isExpired(payment, now)) return "expired";
  const isAbandoned =
    payment.expiresAt === null && later(payment.updatedAt, ABANDONED_MS) <= now;
  return isAbandoned ? "cancelled" : undefined;
}

/**
 * Applies the provider's state; a final status never changes.
 * @param end the result of `endOf`
 * @returns the same object if nothing has changed
 */
export function observe(
  payment: PaymentDoc,
  seen: Seen,
  end: FailureCode | undefined,
  now: Date,
): PaymentDoc {
  if (isOver(payment)) return payment;
  const next = revise(payment, now);
  const wasSlow = payment.status === "processing";
  if (seen.status === "succeeded")
    return {
      ...next,
      status: "succeeded",
      paidAt: paidAtOf(seen, wasSlow, now),
      failure: null,
    };
  if (seen.status === "cancelled")
    return wasSlow && end === "declined"
      ? ended(next, end, seen.declined ?? REASONS.paymentRefused)
      : ended(next, end ?? "cancelled");
  const failure =
    seen.declined === null ? null : { code: "declined" as const, reason: seen.declined };
  const status =
    seen.status === "processing" || wasSlow ? "processing" : "requires_action";
  return status === payment.status && failure?.reason === payment.failure?.reason
    ? payment
    : { ...next, status, failure };
}

/** The provider's time of a slow payment is when it began. */
const paidAtOf = ({ paidAt }: Seen, wasSlow: boolean, now: Date): Date =>
  !wasSlow && paidAt && paidAt < now ? paidAt : now;

/** Ends a payment that was never started at a provider, or that the provider does not know. */
export const dropped = (payment: PaymentDoc, now: Date): PaymentDoc =>
  ended(revise(payment, now), payment.withdrawn ? "cancelled" : "expired");

export const ended = (
  payment: PaymentDoc,
  code: FailureCode,
  reason = FAILURES[code],
): PaymentDoc => ({
  ...payment,
  status: code === "declined" ? "failed" : "cancelled",
  failure: { code, reason },
});

const LOOKS_MINUTES = [1, 5, 30];
/** After this many polls, which take a day, there is one a day. */
export const FIRST_DAY_LOOKS = 27;
/** Polling ends after about half a year, which is longer than a dispute takes. A webhook starts it again. */
export const MAX_LOOKS = 210;
/** A poll this long before a payment expires is in time for the timer that ends the hold of its booking or job. */
const LAST_LOOK_MS = 30_000;

/** When to poll a payment next, in case a webhook was lost. */
export function nextLook(
  { expiresAt }: Pick<PaymentDoc, "expiresAt">,
  looks: number,
  now: Date,
): Date {
  const minutes = LOOKS_MINUTES[looks] ?? (looks < FIRST_DAY_LOOKS ? 60 : 24 * 60);
  const next = now.getTime() + minutes * MINUTE_MS;
  const end = expiresAt?.getTime() ?? 0;
  const lastLooks = [end - LAST_LOOK_MS, end].filter((at) => at > now.getTime());
  return new Date(Math.min(next, ...lastLooks));
}

/** A fee still unknown after this many polls is assumed to be in another currency. */
const FEE_LOOKS = 4;

/** When to poll again, or undefined if no further change is expected. */
export function lookAgainAt(
  payment: PaymentDoc,
  { fee, refunds = [] }: Pick<Seen, "fee"> & Partial<Pick<Seen, "refunds">>,
  looks: number,
  now: Date,
): Date | undefined {
  if (looks >= MAX_LOOKS) return undefined;
  if (!isOver(payment)) return nextLook(payment, looks, now);
  if (payment.status !== "succeeded") return undefined;
  if (payment.dispute === "opened" || refunds.some(({ status }) => status === "pending"))
    return later(now, DAY_MS);
  return fee === null && looks < FEE_LOOKS
    ? nextLook({ expiresAt: null }, looks, now)
    : undefined;
}
