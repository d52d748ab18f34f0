/** The nodes of the cluster, from the local registry and their own health reports. */
import type { ServiceBroker } from "moleculer";
import type { ResultOf } from "#shared/contract";

export type NodeView = ResultOf<"ops.nodes">["items"][number];

/** Time limit for the answer of a node, in milliseconds. */
const PATIENCE_MS = 2_000;

/** Data from Moleculer's registry. null: unknown. */
interface Known {
  id: string;
  available: boolean;
  hostname: string | null;
  client: { langVersion?: string } | null;
  metadata: { version?: string } | null;
  services: { name?: unknown }[];
}
/** The answer to `$node.health`. */
interface Health {
  process: { uptime: number; memory: { rss: number } };
  cpu: { utilization: number | null };
  time: { now: number };
}

export async function nodesOf(broker: ServiceBroker): Promise<NodeView[]> {
  const known: Known[] = broker.registry.getNodeList({
    onlyAvailable: false,
    withServices: true,
  });
  const views = await Promise.all(
    known.map(async (node) =>
      viewNode(node, node.available ? await healthOf(broker, node.id) : undefined),
    ),
  );
  return views.sort((a, b) => a.id.localeCompare(b.id));
}

const healthOf = (broker: ServiceBroker, nodeID: string): Promise<Health | undefined> =>
  broker
    .call<Health, object>("$node.health", {}, { nodeID, timeout: PATIENCE_MS })
    .catch(() => undefined);

function viewNode(
  { id, available, hostname, client, metadata, services }: Known,
  health: Health | undefined,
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
