/** Our metrics in a `prom-client` registry, which adds its default metrics: memory, CPU, event loop, heap. */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import {
  type Instrument,
  type MetricDef,
  Metrics,
  type MetricsOptions,
} from "#backbone/support";

/** Default gauges that are named like counters. Other metrics contain the same data. */
const MISNAMED = [
  "nodejs_active_handles_total",
  "nodejs_active_requests_total",
  "nodejs_active_resources_total",
];

export class PrometheusMetrics extends Metrics {
  /** undefined: metrics are disabled. */
  readonly registry: Registry | undefined;

  /** @param node name of the node; undefined: metrics are disabled */
  constructor(node: string | undefined, options?: MetricsOptions) {
    super(options);
    if (node === undefined) return;
    const registry = new Registry();
    registry.setDefaultLabels({ node });
    collectDefaultMetrics({ register: registry });
    for (const name of MISNAMED) registry.removeSingleMetric(name);
    this.serveThrough((name, def) => instrumentIn(registry, name, def), {
      readersRefresh: true,
    });
    this.registry = registry;
  }
}

function instrumentIn(
  registry: Registry,
  name: string,
  { type, labels, description: help, buckets }: MetricDef,
): Instrument {
  const about = { name, help, labelNames: [...labels], registers: [registry] };
  if (type === "counter") {
    const counter = new Counter(about);
    return (by, labelled) => counter.inc(labelled, by);
  }
  if (type === "gauge") {
    const gauge = new Gauge(about);
    return (value, labelled) => gauge.set(labelled, value);
  }
  const histogram = new Histogram({
    ...about,
    ...(buckets && { buckets: [...buckets] }),
  });
  return (value, labelled) => histogram.observe(labelled, value);
}
