/**
 * The cluster's metrics of one minute, stored in MongoDB for charts. Nodes add up what they have counted
 * themselves. For values that are the same on every node, the maximum is kept. Therefore no node is counted twice, and
 * no leader is needed.
 */
import type { MetricName } from "#backbone/support";
import type { PrometheusMetrics } from "./prometheus.ts";

/** Counted per node and added up. */
export interface Counts {
  published: number;
  retried: number;
  deadLettered: number;
  requests: number;
  /** Requests that have failed. */
  failures: number;
  /** Number of requests by maximum duration in microseconds, or `more`. Field names can't contain dots. */
  took: Readonly<Record<string, number>>;
}
/** Current values. */
export interface Levels {
  /** Age of the oldest unpublished event in seconds. */
  lagSeconds: number;
  /** Messages by service, without empty queues. */
  queued: Readonly<Record<string, number>>;
}
export type Reading = Counts & Levels;

/** `took` and `queued` are absent if they are empty. */
export interface MinuteDoc
  extends Omit<Reading, "took" | "queued">,
    Partial<Pick<Reading, "took" | "queued">> {
  /** Start of the minute. */
  _id: Date;
  /** End of the data included so far. */
  until: Date;
}

export interface Sample {
  value: number;
  labels: Readonly<Partial<Record<string, string | number>>>;
  metricName?: string;
}

/** What the application counts as requests. */
export interface Requests {
  /** Their durations in seconds. */
  histogram: MetricName;
  isCounted(labels: Sample["labels"]): boolean;
  isFailure(labels: Sample["labels"]): boolean;
}

const samplesOf = async (
  metrics: PrometheusMetrics,
  name: MetricName,
): Promise<Sample[]> =>
  (await metrics.registry?.getSingleMetric(metrics.prometheusName(name))?.get())
    ?.values ?? [];

const sum = (samples: readonly Sample[]): number =>
  samples.reduce((total, { value }) => total + value, 0);

async function requestsOf(
  metrics: PrometheusMetrics,
  requests: Requests | undefined,
): Promise<Pick<Counts, "requests" | "took" | "failures">> {
  if (!requests) return { requests: 0, took: {}, failures: 0 };
  const all = await samplesOf(metrics, requests.histogram);
  const counted = all.filter(({ labels }) => requests.isCounted(labels));
  const failed = counted.filter(
    ({ metricName, labels }) =>
      metricName?.endsWith("_count") && requests.isFailure(labels),
  );
  return { ...timesOf(counted), failures: sum(failed) };
}

/** Everything counted since the process started. */
export async function readingOf(
  metrics: PrometheusMetrics,
  requests?: Requests,
): Promise<Reading> {
  const [published, handled, answered, waiting, queues] = await Promise.all([
    samplesOf(metrics, "relay.published"),
    samplesOf(metrics, "consumer.messages.total"),
    requestsOf(metrics, requests),
    samplesOf(metrics, "relay.waiting.seconds"),
    samplesOf(metrics, "queue.messages"),
  ]);
  const resulting = (result: string): number =>
    sum(handled.filter(({ labels }) => labels.result === result));
  return {
    published: sum(published),
    retried: resulting("retried"),
    deadLettered: resulting("dead_lettered"),
    ...answered,
    lagSeconds: sum(waiting),
    queued: Object.fromEntries(
      queues.flatMap(({ labels: { queue }, value }) => {
        const [, service] = /^(\w+)\.q$/.exec(String(queue)) ?? [];
        return service && value > 0 ? [[service, value]] : [];
      }),
    ),
  };
}

/** Prometheus buckets are cumulative. Here each request is counted in a single bucket. */
export function timesOf(samples: readonly Sample[]): Pick<Counts, "requests" | "took"> {
  const upTo = new Map<number, number>();
  for (const { metricName, labels, value } of samples)
    if (metricName?.endsWith("_bucket")) {
      const bound = labels.le === "+Inf" ? Number.POSITIVE_INFINITY : Number(labels.le);
      upTo.set(bound, (upTo.get(bound) ?? 0) + value);
    }
  const took: Record<string, number> = {};
  let below = 0;
  for (const [bound, count] of [...upTo].sort(([a], [b]) => a - b)) {
    if (count > below) took[nameOf(bound)] = count - below;
    below = count;
  }
  return { requests: below, took };
}

const MORE = "more";
const nameOf = (seconds: number): string =>
  Number.isFinite(seconds) ? String(Math.round(seconds * 1e6)) : MORE;
const secondsOf = (name: string): number =>
  name === MORE ? Number.POSITIVE_INFINITY : Number(name) / 1e6;

/** A counter that has decreased was reset. */
const growth = (before = 0, now = 0): number => (now < before ? now : now - before);

/** The difference between two readings. */
export const countedSince = (before: Counts | undefined, now: Counts): Counts => ({
  published: growth(before?.published, now.published),
  retried: growth(before?.retried, now.retried),
  deadLettered: growth(before?.deadLettered, now.deadLettered),
  requests: growth(before?.requests, now.requests),
  failures: growth(before?.failures, now.failures),
  took: Object.fromEntries(
    Object.entries(now.took).flatMap(([name, count]) => {
      const grown = growth(before?.took[name], count);
      return grown > 0 ? [[name, grown]] : [];
    }),
  ),
});

/**
 * Estimates the duration within which this share of requests was answered, in seconds, by interpolation like
 * Prometheus.
 */
export function quantileOf(share: number, took: Counts["took"]): number | null {
  const buckets = Object.entries(took)
    .map(([name, count]) => ({ bound: secondsOf(name), count }))
    .sort((a, b) => a.bound - b.bound);
  const wanted = share * buckets.reduce((total, { count }) => total + count, 0);
  let [below, from] = [0, 0];
  for (const { bound, count } of buckets) {
    if (below + count >= wanted && count > 0)
      return Number.isFinite(bound)
        ? from + ((bound - from) * (wanted - below)) / count
        : from;
    below += count;
    from = bound;
  }
  return null;
}
