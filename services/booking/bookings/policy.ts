/** Calculates refunds according to the cancellation policy. */
import { earlier, HOUR_MS } from "#backbone/basics";
import type { BookableDoc } from "../resources/resource.ts";

export type Policy = BookableDoc["cancellation"];

/** The tier with the longest notice that is still met. undefined: no refund. */
function tierAt(policy: Policy, from: Date, now: Date): Policy[number] | undefined {
  const left = from.getTime() - now.getTime();
  const kept = policy.filter(({ hoursBefore }) => left >= hoursBefore * HOUR_MS);
  return kept.sort((a, b) => b.hoursBefore - a.hoursBefore)[0];
}

export const refundPercent = (policy: Policy, from: Date, now: Date): number =>
  tierAt(policy, from, now)?.refundPercent ?? 0;

/** Minor units, rounded half up. */
export const refundOf = (amount: number, percent: number): number =>
  Math.floor((amount * percent + 50) / 100);

/** When the refund decreases next, if it does. */
export function nextDrop(policy: Policy, from: Date, now: Date): Date | undefined {
  const tier = tierAt(policy, from, now);
  return tier && tier.refundPercent > 0
    ? earlier(from, tier.hoursBefore * HOUR_MS)
    : undefined;
}
