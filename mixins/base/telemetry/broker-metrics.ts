/** Registers the library's metrics in Moleculer's metric registry, so that all its reporters export them. */
import type { ServiceBroker } from "moleculer";
import { Metrics } from "./metrics.ts";

const UPDATE_METHODS = { gauge: "set", histogram: "observe" } as const;

/** Creates the metrics for a Moleculer broker. They are disabled unless the broker's option `metrics` is set. */
export function createBrokerMetrics(broker: ServiceBroker, prefix = "backbone"): Metrics {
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
      ? (amount, labelValues) => void broker.metrics.increment(name, labelValues, amount)
      : (value, labelValues) =>
          void broker.metrics[UPDATE_METHODS[type]](name, value, labelValues);
  });
  return metrics;
}
