/** The durations of one series of calls in milliseconds, as Moleculer's histograms show them. */
import type { Labels, Sample } from "./family.ts";

const BUCKETS = [1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];
const QUANTILES = [0.5, 0.9, 0.95, 0.99, 0.999];
/** Quantiles describe the calls of this period, and of those the latest `KEPT`. */
const WINDOW_MS = 60_000;
const KEPT = 256;

export class Durations {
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
  readonly #within = BUCKETS.map(() => 0);
  /** A ring of the latest calls. */
  readonly #took: number[] = [];
  readonly #ended: number[] = [];

  add(ms: number, now: number): void {
    const place = this.#count++ % KEPT;
    this.#took[place] = ms;
    this.#ended[place] = now;
    this.#sum += ms;
    const bucket = BUCKETS.findIndex((bound) => ms <= bound);
    if (bucket >= 0) this.#within[bucket] = (this.#within[bucket] ?? 0) + 1;
  }

  samples(labels: Labels, now: number): Sample[] {
    let below = 0;
    const buckets = BUCKETS.map((le, at) => {
      below += this.#within[at] ?? 0;
      return { suffix: "_bucket", labels: { ...labels, le }, value: below };
    });
    return [
      ...buckets,
      { suffix: "_bucket", labels: { ...labels, le: "+Inf" }, value: this.#count },
      { suffix: "_sum", labels, value: this.#sum },
      { suffix: "_count", labels, value: this.#count },
      ...this.#recent(labels, now),
    ];
  }

  #recent(labels: Labels, now: number): Sample[] {
    const took = this.#took
      .filter((_, at) => now - (this.#ended[at] ?? 0) <= WINDOW_MS)
      .sort((a, b) => a - b);
    if (took.length === 0) return [];
    const mean = took.reduce((sum, ms) => sum + ms, 0) / took.length;
    const variance =
      took.reduce((sum, ms) => sum + (ms - mean) ** 2, 0) / Math.max(1, took.length - 1);
    const figures = {
      min: Math.min(...took),
      mean,
      variance,
      stddev: Math.sqrt(variance),
      max: Math.max(...took),
    };
    return [
      ...QUANTILES.map((quantile) => ({
        labels: { ...labels, quantile },
        value: took[Math.ceil(quantile * took.length) - 1] ?? 0,
      })),
      ...Object.entries(figures).map(([name, value]) => ({
        suffix: `_${name}`,
        labels,
        value,
      })),
    ];
  }
}
