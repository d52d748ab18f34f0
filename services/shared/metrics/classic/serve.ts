/**
 * Adds the "classic" metrics to a node's metrics endpoint. These are the metrics that have the names of Moleculer's own
 * Prometheus reporter.
 */
import type { ServiceBroker } from "moleculer";
import { asMiddleware } from "#backbone/support";
import type { PrometheusMetrics } from "#shared/metrics/prometheus";
import { brokerFamilies } from "./broker.ts";
import { addFamily } from "./family.ts";
import { osFamilies, processFamilies } from "./machine.ts";
import { millisecondFamilies } from "./milliseconds.ts";
import type { TrafficMetrics } from "./traffic.ts";

/**
 * Registers the metrics that have Moleculer's names, and the middleware that counts calls. Call it in the broker's
 * `created` hook, when Moleculer's own middlewares are installed but no service exists yet.
 */
export function serveClassicMetrics(
  broker: ServiceBroker,
  metrics: PrometheusMetrics,
  traffic: TrafficMetrics,
): void {
  const { registry } = metrics;
  if (!registry) return;
  broker.middlewares.add(asMiddleware({ name: "Traffic", ...traffic.handlerHooks() }));
  const families = [
    ...traffic.families(),
    ...brokerFamilies(broker),
    ...processFamilies(),
    ...osFamilies(),
    ...millisecondFamilies(metrics, registry),
  ];
  for (const family of families)
    addFamily(registry, family, { namespace: broker.namespace });
}
