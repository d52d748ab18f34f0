/** Puts the classic metrics (family.ts) on a node's page. */
import type { ServiceBroker } from "moleculer";
import type { Registry } from "prom-client";
import { middlewareOf } from "../../kit/moleculer.ts";
import { brokerFamilies } from "./broker.ts";
import { addFamily } from "./family.ts";
import { osFamilies, processFamilies } from "./machine.ts";
import { millisecondFamilies } from "./milliseconds.ts";
import type { Traffic } from "./traffic.ts";

/** Call it when the broker is created: Moleculer's own middlewares are in place then, and no service yet. */
export function serveClassicMetrics(
  broker: ServiceBroker,
  registry: Registry,
  traffic: Traffic,
): void {
  broker.middlewares.add(middlewareOf({ name: "Traffic", ...traffic.handlerHooks() }));
  const families = [
    ...traffic.families(),
    ...brokerFamilies(broker),
    ...processFamilies(),
    ...osFamilies(),
    ...millisecondFamilies(registry),
  ];
  for (const family of families)
    addFamily(registry, family, { namespace: broker.namespace });
}
