/** Calculates refunds according to the cancellation policy. */
import { earlier, HOUR_MS } from "#backbone/basics";
import type { Policy } from "../listings/model.ts";

function tierAt(policy: Policy, from: Date, now: Date): Policy[number] | undefined {
  const left = from.getTime() - now.getTime();
  const kept = policy.filter(({ hoursBefore }) => left >= hoursBefore * HOUR_MS);
  return kept.sort((a, b) => b.hoursBefore - a.hoursBefore)[0];
}

/** The percentage, and when it decreases, if it does. */
export function refundAt(
  policy: Policy,
  from: Date,
  now: Date,
): { percent: number; until: Date | undefined } {
  const tier = tierAt(policy, from, now);
  const percent = tier?.refundPercent ?? 0;
  return {
    percent,
    until: tier && percent > 0 ? earlier(from, tier.hoursBefore * HOUR_MS) : undefined,
  };
}

/** Whole minor units, rounded half up. */
export const partOf = (amount: number, part: number, whole: number): number =>
  Number((2n * BigInt(amount) * BigInt(part) + BigInt(whole)) / (2n * BigInt(whole)));
