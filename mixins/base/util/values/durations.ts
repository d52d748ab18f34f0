/** A histogram of durations. Unlike percentiles, the histograms of several nodes can be added up. */

/** How many durations fell into each bucket, by the bucket's number. Empty buckets are left out. */
export type Durations = Record<number, number>;

/** With four buckets for each doubling of the duration, an estimate is off by less than 10%. */
const BUCKETS_PER_DOUBLING = 4;

/** Counts a duration. One below a millisecond counts as a millisecond. */
export function countDuration(durations: Durations, ms: number): void {
  const bucket = Math.round(Math.log2(Math.max(1, ms)) * BUCKETS_PER_DOUBLING);
  durations[bucket] = (durations[bucket] ?? 0) + 1;
}

/**
 * Estimates a percentile of all these histograms together, in milliseconds, or returns null if they are empty.
 * @param share such as 0.95 for the 95th percentile
 */
export function estimatePercentile(
  histograms: readonly Durations[],
  share: number,
): number | null {
  const buckets = histograms
    .flatMap((durations) => Object.entries(durations))
    .sort(([a], [b]) => Number(a) - Number(b));
  let remaining = share * buckets.reduce((total, [, count]) => total + count, 0);
  for (const [bucket, count] of buckets) {
    remaining -= count;
    if (remaining <= 0) return Math.round(2 ** (Number(bucket) / BUCKETS_PER_DOUBLING));
  }
  return null;
}
