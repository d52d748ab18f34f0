/** Defines the metrics about the state of a Moleculer broker and its service registry. */
import { ServiceBroker } from "moleculer";
import { gauge, info, type MetricFamily } from "./family.ts";

type RegistryEntry = {
  name: string;
  fullName?: string;
  nodes?: unknown[];
  endpoints?: unknown[];
};

export function brokerFamilies(broker: ServiceBroker): MetricFamily[] {
  const { registry } = broker;
  const nodes = () => registry.getNodeList({});
  const withEndpoints = { withEndpoints: true };
  return [
    info("moleculer_node_type", "Implementation of Moleculer.", () => "nodejs"),
    info(
      "moleculer_node_versions_moleculer",
      "Version of Moleculer.",
      () => ServiceBroker.MOLECULER_VERSION,
    ),
    info(
      "moleculer_node_versions_protocol",
      "Version of its protocol.",
      () => ServiceBroker.PROTOCOL_VERSION,
    ),
    info("moleculer_broker_namespace", "Namespace.", () => broker.namespace),
    gauge("moleculer_broker_started", "1 once the broker has started.", () =>
      Number(broker.started),
    ),
    gauge(
      "moleculer_broker_local_services_total",
      "Services on this node.",
      () => broker.services.length,
    ),
    gauge("moleculer_broker_middlewares_total", "Middlewares.", () =>
      broker.middlewares.count(),
    ),
    gauge("moleculer_transit_connected", "1 while the transporter is connected.", () =>
      Number(broker.transit?.connected ?? 0),
    ),
    gauge("moleculer_transit_ready", "1 once the node takes calls of others.", () =>
      Number(broker.transit?.isReady ?? 0),
    ),
    gauge(
      "moleculer_transit_requests_active",
      "Calls that wait for another node.",
      () => broker.transit?.pendingRequests.size ?? 0,
    ),
    gauge(
      "moleculer_transit_streams_send_active",
      "Streams between nodes.",
      () =>
        (broker.transit?.pendingReqStreams.size ?? 0) +
        (broker.transit?.pendingResStreams.size ?? 0),
    ),
    gauge("moleculer_registry_nodes_total", "Known nodes.", () => nodes().length),
    gauge(
      "moleculer_registry_nodes_online_total",
      "Available nodes.",
      () => nodes().filter(({ available }) => available).length,
    ),
    ...buildRegistryFamilies("service", () =>
      registry.getServiceList({ grouping: true }),
    ),
    ...buildRegistryFamilies("action", () => registry.getActionList(withEndpoints)),
    ...buildRegistryFamilies("event", () => registry.getEventList(withEndpoints)),
  ];
}

const buildRegistryFamilies = (
  kind: string,
  list: () => RegistryEntry[],
): MetricFamily[] => [
  gauge(`moleculer_registry_${kind}s_total`, `Known ${kind}s.`, () => list().length),
  {
    name: `moleculer_registry_${kind}_endpoints_total`,
    help: `Endpoints of each ${kind}.`,
    read: () =>
      list().map(({ name, fullName = name, nodes, endpoints = nodes }) => ({
        labels: { [kind]: fullName },
        value: endpoints?.length ?? 0,
      })),
  },
];
