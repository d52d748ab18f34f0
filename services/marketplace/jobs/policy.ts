/** Calculates refunds according to a listing's cancellation policy. */
import { earlier, HOUR_MS } from "#backbone/basics";
import type { CancellationPolicy } from "../listings/model.ts";

function findTier(
  policy: CancellationPolicy,
  from: Date,
  now: Date,
): CancellationPolicy[number] | undefined {
  const noticeMs = from.getTime() - now.getTime();
  const matchingTiers = policy.filter(
    ({ hoursBefore }) => noticeMs >= hoursBefore * HOUR_MS,
  );
  return matchingTiers.sort((a, b) => b.hoursBefore - a.hoursBefore)[0];
}

/**
 * Returns the percentage that is refunded if the customer cancels now, and the time until which that percentage
 * applies. With the default policy, a cancellation 5 hours before the start gets 50 %, which applies until 2 hours
 * before the start.
 */
export function computeRefundPercent(
  policy: CancellationPolicy,
  from: Date,
  now: Date,
): { percent: number; until: Date | undefined } {
  const tier = findTier(policy, from, now);
  const percent = tier?.refundPercent ?? 0;
  return {
    percent,
    until: tier && percent > 0 ? earlier(from, tier.hoursBefore * HOUR_MS) : undefined,
  };
}

/**
 * Returns `amount * part / whole`, rounded half up to whole minor units. For example, 50 % of 1999 cents is 1000 cents.
 */
export const computeShare = (amount: number, part: number, whole: number): number =>
  Number((2n * BigInt(amount) * BigInt(part) + BigInt(whole)) / (2n * BigInt(whole)));
