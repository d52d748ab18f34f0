/**
 * Records the durations of one series of calls in milliseconds, and reports them in the form of Moleculer's histograms.
 */
import type { Labels, Sample } from "./family.ts";

const BUCKETS = [1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];
const QUANTILES = [0.5, 0.9, 0.95, 0.99, 0.999];
/** The quantiles are calculated from the calls that ended within this time, but from at most `MAX_RECENT_CALLS` calls. */
const WINDOW_MS = 60_000;
const MAX_RECENT_CALLS = 256;

export class DurationHistogram {
  static readonly suffixes = [
    "_bucket",
    "_sum",
    "_count",
    "_min",
    "_mean",
    "_variance",
    "_stddev",
    "_max",
  ];
  #count = 0;
  #sum = 0;
  readonly #bucketCounts = BUCKETS.map(() => 0);
  /** A ring buffer with the durations of the latest calls. `#recentEndTimes` has their end times at the same indexes. */
  readonly #recentDurations: number[] = [];
  readonly #recentEndTimes: number[] = [];

  add(ms: number, now: number): void {
    const slot = this.#count++ % MAX_RECENT_CALLS;
    this.#recentDurations[slot] = ms;
    this.#recentEndTimes[slot] = now;
    this.#sum += ms;
    const bucket = BUCKETS.findIndex((bound) => ms <= bound);
    if (bucket >= 0) this.#bucketCounts[bucket] = (this.#bucketCounts[bucket] ?? 0) + 1;
  }

  samples(labels: Labels, now: number): Sample[] {
    let cumulativeCount = 0;
    const buckets = BUCKETS.map((le, index) => {
      cumulativeCount += this.#bucketCounts[index] ?? 0;
      return { suffix: "_bucket", labels: { ...labels, le }, value: cumulativeCount };
    });
    return [
      ...buckets,
      { suffix: "_bucket", labels: { ...labels, le: "+Inf" }, value: this.#count },
      { suffix: "_sum", labels, value: this.#sum },
      { suffix: "_count", labels, value: this.#count },
      ...this.#summarizeRecent(labels, now),
    ];
  }

  #summarizeRecent(labels: Labels, now: number): Sample[] {
    const durations = this.#recentDurations
      .filter((_, index) => now - (this.#recentEndTimes[index] ?? 0) <= WINDOW_MS)
      .sort((a, b) => a - b);
    if (durations.length === 0) return [];
    const mean = durations.reduce((sum, ms) => sum + ms, 0) / durations.length;
    const variance =
      durations.reduce((sum, ms) => sum + (ms - mean) ** 2, 0) /
      Math.max(1, durations.length - 1);
    const statistics = {
      min: Math.min(...durations),
      mean,
      variance,
      stddev: Math.sqrt(variance),
      max: Math.max(...durations),
    };
    return [
      ...QUANTILES.map((quantile) => ({
        labels: { ...labels, quantile },
        value: durations[Math.ceil(quantile * durations.length) - 1] ?? 0,
      })),
      ...Object.entries(statistics).map(([name, value]) => ({
        suffix: `_${name}`,
        labels,
        value,
      })),
    ];
  }
}
