/** Puts the classic metrics (family.ts) on a node's page. */
import type { ServiceBroker } from "moleculer";
import { asMiddleware } from "#backbone/support";
import type { PrometheusMetrics } from "#shared/metrics/prometheus";
import { brokerFamilies } from "./broker.ts";
import { addFamily } from "./family.ts";
import { osFamilies, processFamilies } from "./machine.ts";
import { millisecondFamilies } from "./milliseconds.ts";
import type { Traffic } from "./traffic.ts";

/** Call it when the broker is created: Moleculer's own middlewares are in place then, and no service yet. */
export function serveClassicMetrics(
  broker: ServiceBroker,
  metrics: PrometheusMetrics,
  traffic: Traffic,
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
