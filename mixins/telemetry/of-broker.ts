/** The backbone's metrics in Moleculer's own registry, for all its reporters. */
import type { ServiceBroker } from "moleculer";
import { Metrics } from "./metrics.ts";

const METHODS = { gauge: "set", histogram: "observe" } as const;

/** Disabled unless the broker's option `metrics` is set. */
export function metricsOf(broker: ServiceBroker, prefix = "backbone"): Metrics {
  const metrics = new Metrics({ prefix: `${prefix}_` });
  if (!broker.isMetricsEnabled()) return metrics;
  metrics.serveThrough((name, { type, labels, description, buckets }) => {
    broker.metrics.register({
      type,
      name,
      description,
      labelNames: [...labels],
      ...(buckets && { buckets: [...buckets] }),
    } as never);
    return type === "counter"
      ? (by, labelled) => void broker.metrics.increment(name, labelled, by)
      : (value, labelled) => void broker.metrics[METHODS[type]](name, value, labelled);
  });
  return metrics;
}
