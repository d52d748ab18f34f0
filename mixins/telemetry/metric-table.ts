/**
 * How metrics are declared. Names follow Prometheus conventions: base units, and `total` for counters. They are served
 * with a prefix, and with underscores instead of dots.
 */
export interface MetricDef {
  readonly type: "counter" | "gauge" | "histogram";
  readonly labels: readonly string[];
  readonly description: string;
  /** Upper bounds of a histogram's buckets. */
  readonly buckets?: readonly number[];
  /**
   * The value describes a database or a broker, so every node that runs the service reports the same. Aggregate it with
   * `max`, not `sum`.
   */
  readonly shared?: true;
  /** A histogram of seconds that is also served as `*_time`, for dashboards made for Moleculer's reporter. */
  readonly alsoInMilliseconds?: true;
}

/** Buckets for durations. */
export const SECONDS = [
  0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60,
];

export type MetricTable = Readonly<Record<string, MetricDef>>;

/** Name of a metric -> its labels. Every table adds its metrics by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface MetricTypes {}

/** For `interface MetricTypes extends MetricsOf<typeof metrics> {}`. */
export type MetricsOf<T extends MetricTable> = {
  [N in keyof T]: Readonly<Record<T[N]["labels"][number], string>>;
};

export type MetricName = keyof MetricTypes;
export type Labels<N extends MetricName> = MetricTypes[N];
