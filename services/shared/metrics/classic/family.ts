/**
 * Building blocks for metrics that have the names of Moleculer's own Prometheus reporter. That reporter runs timers for
 * every series. Our metrics are computed only when they are scraped, so they cost an idle node nothing.
 */
import type { Registry } from "prom-client";

export type Labels = Readonly<Record<string, string | number>>;
export interface Sample {
  value: number;
  labels?: Labels;
  /** A suffix that is appended to the metric family's name, such as `_bucket`. */
  suffix?: string;
}
export interface MetricFamily {
  name: string;
  help: string;
  /** All name suffixes that the samples of this family can have. */
  suffixes?: readonly string[];
  read(): Sample[] | Promise<Sample[]>;
}

export const gauge = (name: string, help: string, read: () => number): MetricFamily => ({
  name,
  help,
  read: () => [{ value: read() }],
});

/** Creates an info metric, which reports a string as the label `value` of a sample that is always 1. */
export const info = (
  name: string,
  help: string,
  read: () => string | number,
): MetricFamily => ({
  name,
  help,
  read: () => [{ value: 1, labels: { value: read() } }],
});

/** The minimum time between two calculations of a rate. A scrape that comes sooner gets the previous rate. */
const MIN_RATE_INTERVAL_MS = 5_000;

/**
 * Adds samples with the suffix `_rate` to a metric family. They report the increase per minute since the previous
 * scrape.
 * @param countSuffix the suffix of the samples whose increase is measured, such as `_count`
 */
export function withRate(
  family: MetricFamily,
  countSuffix?: string,
  now = () => performance.now(),
): MetricFamily {
  let lastUpdatedAt = now();
  let previousCounts = new Map<string, { value: number; rate: number }>();
  const toKey = ({ labels }: Sample): string => JSON.stringify(labels ?? {});
  const read = async (): Promise<Sample[]> => {
    const samples = await family.read();
    const counts = samples.filter(({ suffix }) => suffix === countSuffix);
    const elapsed = now() - lastUpdatedAt;
    if (elapsed >= MIN_RATE_INTERVAL_MS) {
      lastUpdatedAt += elapsed;
      previousCounts = new Map(
        counts.map((count) => {
          const increase = count.value - (previousCounts.get(toKey(count))?.value ?? 0);
          return [
            toKey(count),
            { value: count.value, rate: (increase * 60_000) / elapsed },
          ];
        }),
      );
    }
    const rates = counts.map((count) => ({
      ...count,
      suffix: "_rate",
      value: previousCounts.get(toKey(count))?.rate ?? 0,
    }));
    return [...samples, ...rates];
  };
  return { ...family, suffixes: [...(family.suffixes ?? []), "_rate"], read };
}

/**
 * Registers a metric family with prom-client, as one untyped metric per suffix. The metrics are untyped because
 * Moleculer's names break Prometheus' rules for types: gauges end in `_total`, and histograms have quantiles.
 */
export function addFamily(
  registry: Registry,
  family: MetricFamily,
  commonLabels: Labels,
): void {
  // prom-client collects all metrics of a scrape at the same time, so the metrics of one family share a single call of
  // `read`.
  let pendingSamples: Promise<Sample[]> | undefined;
  const read = (): Promise<Sample[]> =>
    (pendingSamples ??= Promise.resolve(family.read()).finally(() => {
      pendingSamples = undefined;
    }));
  for (const suffix of [undefined, ...(family.suffixes ?? [])]) {
    const name = family.name + (suffix ?? "");
    const get = async () => ({
      name,
      help: family.help,
      type: "untyped",
      values: (await read())
        .filter((sample) => sample.suffix === suffix)
        .map(({ value, labels }) => ({ labels: { ...commonLabels, ...labels }, value })),
    });
    // prom-client has no class for untyped metrics, so a plain object with the members that it needs is registered.
    registry.registerMetric({ name, get, reset: () => {} } as never);
  }
}
