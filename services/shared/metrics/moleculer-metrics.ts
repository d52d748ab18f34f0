/** Adds Moleculer's own metrics to a node's metrics page, as its Prometheus reporter writes them. */
import {
  type BrokerOptions,
  METRIC,
  MetricReporters,
  type ServiceBroker,
} from "moleculer";
import type { Histogram } from "prom-client";
import type { PrometheusMetrics } from "./prometheus.ts";

/** The broker's option `metrics`. Each series of durations has a timer, which two age buckets let fire only every 30 s. */
export const MOLECULER_METRICS = {
  enabled: true,
  collectProcessMetrics: true,
  collectInterval: 15,
  defaultAgeBuckets: 2,
} satisfies BrokerOptions["metrics"];

/** The page has no authentication, so it leaves out what identifies the machine. */
const HOST_DETAILS = ["process.arguments", "os.hostname", "os.user.*", "os.network.*"];

/** The interval for which Moleculer weights its rates. */
const RATE_INTERVAL_MS = 5_000;

type Series = { rate?: { timer: NodeJS.Timeout | undefined; tick(): void } };

/**
 * Starts one timer that updates the rates of all series. Moleculer gives each series a timer of its own, and those of
 * 300 actions cost an idle node a hundredth of a core.
 */
export const startRateTimer = ({ metrics }: ServiceBroker): NodeJS.Timeout =>
  setInterval(() => {
    for (const { values } of metrics.store.values())
      for (const { rate } of values.values() as Iterable<Series>) {
        if (!rate) continue;
        // A new rate waits for the next round, because it would divide by zero if its own timer has just fired.
        if (rate.timer) clearInterval(rate.timer);
        else rate.tick();
        rate.timer = undefined;
      }
  }, RATE_INTERVAL_MS).unref();

type Reporter = InstanceType<typeof MetricReporters.Prometheus>;

export async function renderMoleculerMetrics(
  broker: ServiceBroker,
  metrics: PrometheusMetrics,
): Promise<string> {
  // This replaces the reporter's `init`, which would open a second server.
  const reporter = Object.assign(
    new MetricReporters.Prometheus({ excludes: HOST_DETAILS }),
    {
      registry: broker.metrics,
      defaultLabels: { namespace: broker.namespace, node: broker.nodeID },
    },
  );
  correctTransitGauges(broker);
  // The types are removed, because strict parsers reject histograms that have quantiles.
  const page = reporter.generatePrometheusResponse().replace(/^# TYPE .*\n/gm, "");
  return `${page}\n${await renderMilliseconds(reporter, metrics)}`;
}

/** Moleculer adds the current number to these gauges with each packet, so they would only ever grow. */
function correctTransitGauges({ metrics, transit }: ServiceBroker): void {
  if (!transit) return;
  const streams = transit.pendingReqStreams.size + transit.pendingResStreams.size;
  metrics.set(METRIC.MOLECULER_TRANSIT_REQUESTS_ACTIVE, transit.pendingRequests.size);
  metrics.set(METRIC.MOLECULER_TRANSIT_STREAMS_SEND_ACTIVE, streams);
}

/** Repeats some of our histograms in milliseconds, with names that end in `_time` instead of `_seconds`. */
async function renderMilliseconds(
  reporter: Reporter,
  metrics: PrometheusMetrics,
): Promise<string> {
  let text = "";
  for (const [name, { alsoInMilliseconds }] of Object.entries(metrics.table)) {
    const histogram = metrics.registry?.getSingleMetric(metrics.prometheusName(name));
    if (!alsoInMilliseconds || !histogram) continue;
    for (const { metricName = "", labels, value } of (
      await (histogram as Histogram).get()
    ).values) {
      const bound = typeof labels.le === "number" ? { le: labels.le * 1_000 } : {};
      const amount = metricName.endsWith("_sum") ? value * 1_000 : value;
      text += `${metricName.replace("_seconds_", "_time_")}${reporter.labelsToStr(labels, bound)} ${amount}\n`;
    }
  }
  return text;
}
