/**
 * The declaration of a metric. Names follow Prometheus's conventions: they use base units, and counters end in `total`.
 * A name is exported with a prefix and with underscores, so `outbox.pending` becomes `backbone_outbox_pending`.
 */
export interface MetricDef {
  readonly type: "counter" | "gauge" | "histogram";
  readonly labels: readonly string[];
  readonly description: string;
  /** The upper bounds of a histogram's buckets. */
  readonly buckets?: readonly number[];
  /**
   * Set if the value describes a database or RabbitMQ, so that every node of the service reports the same value.
   * Aggregate such a metric with `max`, not `sum`.
   */
  readonly shared?: true;
  /**
   * Set for a histogram of seconds that is also exported in milliseconds as `*_time`, for dashboards that were made for
   * Moleculer's reporter.
   */
  readonly alsoInMilliseconds?: true;
}

/** The histogram buckets for durations, in seconds. */
export const DURATION_BUCKETS = [
  0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60,
];

export type MetricTable = Readonly<Record<string, MetricDef>>;

/** Maps each metric's name to its labels, for the compiler. Add your own metrics to it by declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging
export interface MetricTypes {}

/**
 * Derives the labels of each metric from a table of declarations. Use it as `interface MetricTypes extends
 * MetricsOf<typeof metrics> {}`.
 */
export type MetricsOf<T extends MetricTable> = {
  [N in keyof T]: Readonly<Record<T[N]["labels"][number], string>>;
};

export type MetricName = keyof MetricTypes;
export type Labels<N extends MetricName> = MetricTypes[N];
