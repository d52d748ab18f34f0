/**
 * Collects our metrics in a `prom-client` registry, together with prom-client's default metrics about memory, CPU, the
 * event loop and the heap.
 */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import {
  type Instrument,
  type MetricDef,
  Metrics,
  type MetricsOptions,
} from "#backbone/support";

/**
 * Default gauges of prom-client that are removed, because their names end in `_total` as if they were counters. Other
 * default metrics contain the same data.
 */
const MISNAMED_GAUGES = [
  "nodejs_active_handles_total",
  "nodejs_active_requests_total",
  "nodejs_active_resources_total",
];

export class PrometheusMetrics extends Metrics {
  /** The prom-client registry, or undefined if metrics are disabled. */
  readonly registry: Registry | undefined;

  /**
   * Creates the metrics of a node.
   * @param node the node's name, which becomes a label of every metric, or undefined to disable metrics
   */
  constructor(node: string | undefined, options?: MetricsOptions) {
    super(options);
    if (node === undefined) return;
    const registry = new Registry();
    registry.setDefaultLabels({ node });
    collectDefaultMetrics({ register: registry });
    for (const name of MISNAMED_GAUGES) registry.removeSingleMetric(name);
    this.serveThrough((name, def) => createInstrument(registry, name, def), {
      readersRefresh: true,
    });
    this.registry = registry;
  }
}

function createInstrument(
  registry: Registry,
  name: string,
  { type, labels, description: help, buckets }: MetricDef,
): Instrument {
  const config = { name, help, labelNames: [...labels], registers: [registry] };
  if (type === "counter") {
    const counter = new Counter(config);
    return (amount, labelValues) => counter.inc(labelValues, amount);
  }
  if (type === "gauge") {
    const gauge = new Gauge(config);
    return (value, labelValues) => gauge.set(labelValues, value);
  }
  const histogram = new Histogram({
    ...config,
    ...(buckets && { buckets: [...buckets] }),
  });
  return (value, labelValues) => histogram.observe(labelValues, value);
}
