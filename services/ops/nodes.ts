/** Lists the nodes of the cluster, using Moleculer's local registry and each node's own health report. */
import type { ServiceBroker } from "moleculer";
import type { ResultOf } from "#shared/contract";

export type NodeView = ResultOf<"ops.nodes">["items"][number];

/** How long to wait for a node's health report. */
const HEALTH_TIMEOUT_MS = 2_000;

/** A node as Moleculer's registry describes it. A field is null if its value is unknown. */
interface RegistryNode {
  id: string;
  available: boolean;
  hostname: string | null;
  client: { langVersion?: string } | null;
  metadata: { version?: string } | null;
  services: { name?: unknown }[];
}
/** The response of Moleculer's built-in action `$node.health`. */
interface NodeHealth {
  process: { uptime: number; memory: { rss: number } };
  cpu: { utilization: number | null };
  time: { now: number };
}

export async function listNodes(broker: ServiceBroker): Promise<NodeView[]> {
  const registryNodes: RegistryNode[] = broker.registry.getNodeList({
    onlyAvailable: false,
    withServices: true,
  });
  const views = await Promise.all(
    registryNodes.map(async (node) =>
      viewNode(node, node.available ? await fetchHealth(broker, node.id) : undefined),
    ),
  );
  return views.sort((a, b) => a.id.localeCompare(b.id));
}

const fetchHealth = (
  broker: ServiceBroker,
  nodeID: string,
): Promise<NodeHealth | undefined> =>
  broker
    .call<NodeHealth, object>("$node.health", {}, { nodeID, timeout: HEALTH_TIMEOUT_MS })
    .catch(() => undefined);

function viewNode(
  { id, available, hostname, client, metadata, services }: RegistryNode,
  health: NodeHealth | undefined,
): NodeView {
  return {
    id,
    state: !available ? "gone" : health ? "up" : "silent",
    version: metadata?.version ?? null,
    runtime: client?.langVersion ?? null,
    hostname,
    services: services
      .map(({ name }) => String(name))
      .filter((name) => !name.startsWith("$"))
      .sort(),
    startedAt: health
      ? new Date(health.time.now - health.process.uptime * 1000).toISOString()
      : null,
    memoryBytes: health?.process.memory.rss ?? null,
    cpuPercent: health?.cpu.utilization ?? null,
  };
}
