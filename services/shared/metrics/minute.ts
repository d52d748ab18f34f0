/**
 * Defines the metrics of the whole cluster for one minute, which are stored in MongoDB for charts. Each node adds its
 * own counts to the minute's document. For values that all nodes share, such as queue lengths, only the maximum is
 * kept. So nothing is counted twice, and no node has to act as a leader.
 */
import type { MetricName } from "#backbone/support";
import type { PrometheusMetrics } from "./prometheus.ts";

/** The counters that each node keeps for its own work. The values of all nodes are added up. */
export interface Counts {
  published: number;
  retried: number;
  deadLettered: number;
  requests: number;
  /** The number of requests that failed with a server error (5xx). */
  failures: number;
  /**
   * A histogram of how long requests took. Each key is a bucket's upper bound in microseconds, or `more` for the last
   * bucket. The bounds are not in seconds, because MongoDB field names can't contain dots.
   */
  took: Readonly<Record<string, number>>;
}
/** The values that describe the current state, in contrast to counters. */
export interface Gauges {
  /** The age of the oldest unpublished event, in seconds. */
  lagSeconds: number;
  /** The number of messages in each service's queue. Services with an empty queue are left out. */
  queued: Readonly<Record<string, number>>;
}
export type MetricsSnapshot = Counts & Gauges;

/**
 * The stored metrics of one minute. `took` (request durations) and `queued` (queue lengths) are absent if they are
 * empty.
 */
export interface MinuteDoc
  extends Omit<MetricsSnapshot, "took" | "queued">,
    Partial<Pick<MetricsSnapshot, "took" | "queued">> {
  /** The start of the minute. */
  _id: Date;
  /** The end of the period that this document covers so far. It advances as nodes add their counts during the minute. */
  until: Date;
}

export interface Sample {
  value: number;
  labels: Readonly<Partial<Record<string, string | number>>>;
  metricName?: string;
}

/** Selects which samples of a Prometheus histogram count as requests, and which of those count as failed requests. */
export interface RequestSelector {
  /** The name of the histogram that records the requests' durations in seconds. */
  histogram: MetricName;
  isCounted(labels: Sample["labels"]): boolean;
  isFailure(labels: Sample["labels"]): boolean;
}

const readSamples = async (
  metrics: PrometheusMetrics,
  name: MetricName,
): Promise<Sample[]> =>
  (await metrics.registry?.getSingleMetric(metrics.prometheusName(name))?.get())
    ?.values ?? [];

const sum = (samples: readonly Sample[]): number =>
  samples.reduce((total, { value }) => total + value, 0);

async function countRequests(
  metrics: PrometheusMetrics,
  requests: RequestSelector | undefined,
): Promise<Pick<Counts, "requests" | "took" | "failures">> {
  if (!requests) return { requests: 0, took: {}, failures: 0 };
  const samples = await readSamples(metrics, requests.histogram);
  const requestSamples = samples.filter(({ labels }) => requests.isCounted(labels));
  const failureSamples = requestSamples.filter(
    ({ metricName, labels }) =>
      metricName?.endsWith("_count") && requests.isFailure(labels),
  );
  return { ...toDurationBuckets(requestSamples), failures: sum(failureSamples) };
}

/** Returns this node's counters since the start of the process, together with the current gauges. */
export async function takeSnapshot(
  metrics: PrometheusMetrics,
  requests?: RequestSelector,
): Promise<MetricsSnapshot> {
  const [publishedSamples, consumerSamples, requestCounts, lagSamples, queueSamples] =
    await Promise.all([
      readSamples(metrics, "relay.published"),
      readSamples(metrics, "consumer.messages.total"),
      countRequests(metrics, requests),
      readSamples(metrics, "relay.waiting.seconds"),
      readSamples(metrics, "queue.messages"),
    ]);
  const countByResult = (result: string): number =>
    sum(consumerSamples.filter(({ labels }) => labels.result === result));
  return {
    published: sum(publishedSamples),
    retried: countByResult("retried"),
    deadLettered: countByResult("dead_lettered"),
    ...requestCounts,
    lagSeconds: sum(lagSamples),
    queued: Object.fromEntries(
      queueSamples.flatMap(({ labels: { queue }, value }) => {
        const [, service] = /^(\w+)\.q$/.exec(String(queue)) ?? [];
        return service && value > 0 ? [[service, value]] : [];
      }),
    ),
  };
}

/**
 * Converts Prometheus' cumulative histogram buckets to buckets in which each request is counted only once. Returns
 * these buckets as `took`, and the total as `requests`.
 */
export function toDurationBuckets(
  samples: readonly Sample[],
): Pick<Counts, "requests" | "took"> {
  const cumulativeCounts = new Map<number, number>();
  for (const { metricName, labels, value } of samples)
    if (metricName?.endsWith("_bucket")) {
      const bound = labels.le === "+Inf" ? Number.POSITIVE_INFINITY : Number(labels.le);
      cumulativeCounts.set(bound, (cumulativeCounts.get(bound) ?? 0) + value);
    }
  const took: Record<string, number> = {};
  let previousCount = 0;
  for (const [bound, count] of [...cumulativeCounts].sort(([a], [b]) => a - b)) {
    if (count > previousCount) took[toBucketName(bound)] = count - previousCount;
    previousCount = count;
  }
  return { requests: previousCount, took };
}

const OVERFLOW_BUCKET = "more";
const toBucketName = (seconds: number): string =>
  Number.isFinite(seconds) ? String(Math.round(seconds * 1e6)) : OVERFLOW_BUCKET;
const parseBucketName = (name: string): number =>
  name === OVERFLOW_BUCKET ? Number.POSITIVE_INFINITY : Number(name) / 1e6;

/** Returns by how much a counter has grown. If it has decreased, it must have been reset, so its whole value counts. */
const computeIncrease = (before = 0, now = 0): number =>
  now < before ? now : now - before;

/** Returns what was counted between two snapshots of the counters. */
export const subtractCounts = (before: Counts | undefined, now: Counts): Counts => ({
  published: computeIncrease(before?.published, now.published),
  retried: computeIncrease(before?.retried, now.retried),
  deadLettered: computeIncrease(before?.deadLettered, now.deadLettered),
  requests: computeIncrease(before?.requests, now.requests),
  failures: computeIncrease(before?.failures, now.failures),
  took: Object.fromEntries(
    Object.entries(now.took).flatMap(([name, count]) => {
      const increase = computeIncrease(before?.took[name], count);
      return increase > 0 ? [[name, increase]] : [];
    }),
  ),
});

/**
 * Estimates a quantile of the request durations in seconds, such as the median for 0.5. It interpolates within a
 * bucket, as Prometheus does. Returns null if there were no requests.
 */
export function estimateQuantile(
  quantile: number,
  countsByBucket: Counts["took"],
): number | null {
  const buckets = Object.entries(countsByBucket)
    .map(([name, count]) => ({ bound: parseBucketName(name), count }))
    .sort((a, b) => a.bound - b.bound);
  const rank = quantile * buckets.reduce((total, { count }) => total + count, 0);
  let [previousCount, lowerBound] = [0, 0];
  for (const { bound, count } of buckets) {
    if (previousCount + count >= rank && count > 0)
      return Number.isFinite(bound)
        ? lowerBound + ((bound - lowerBound) * (rank - previousCount)) / count
        : lowerBound;
    previousCount += count;
    lowerBound = bound;
  }
  return null;
}
