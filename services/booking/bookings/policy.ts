/** Calculates refunds according to the cancellation policy. */
import { earlier, HOUR_MS } from "#backbone/basics";
import type { BookableResourceDoc } from "../resources/resource.ts";

export type CancellationPolicy = BookableResourceDoc["cancellation"];

/**
 * Returns the policy's tier for a cancellation at `now`, or undefined if no tier applies and nothing is refunded. For
 * example, with tiers for 48 and 24 hours before the start, a cancellation 30 hours before gets the 24-hour tier.
 */
function findTier(
  policy: CancellationPolicy,
  from: Date,
  now: Date,
): CancellationPolicy[number] | undefined {
  const msUntilStart = from.getTime() - now.getTime();
  const metTiers = policy.filter(
    ({ hoursBefore }) => msUntilStart >= hoursBefore * HOUR_MS,
  );
  return metTiers.sort((a, b) => b.hoursBefore - a.hoursBefore)[0];
}

export const findRefundPercent = (
  policy: CancellationPolicy,
  from: Date,
  now: Date,
): number => findTier(policy, from, now)?.refundPercent ?? 0;

/** Returns `percent` of the amount in minor units, rounded half up. */
export const computeRefund = (amount: number, percent: number): number =>
  Math.floor((amount * percent + 50) / 100);

/** Returns the time after which the current refund tier stops applying, or undefined if the refund is already 0. */
export function findNextRefundDrop(
  policy: CancellationPolicy,
  from: Date,
  now: Date,
): Date | undefined {
  const tier = findTier(policy, from, now);
  return tier && tier.refundPercent > 0
    ? earlier(from, tier.hoursBefore * HOUR_MS)
    : undefined;
}
