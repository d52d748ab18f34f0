/**
 * Makes starting and stopping a node safe for its callers. A starting node waits until the other nodes know its
 * services, and then reports ready. A stopping node keeps serving until the other nodes know that it is leaving. Both
 * waits have a timeout. Moleculer alone does neither: it announces services up to a second after they start, and
 * rejects calls 0.1 s after withdrawing them. So this node polls the other nodes' lists of services.
 */
import { setTimeout as delay } from "node:timers/promises";
import { type Context, Errors, type Middleware, type ServiceBroker } from "moleculer";
import { getField } from "#backbone/basics";

/**
 * How long a starting node waits for the other nodes to confirm its services. It is this long because Moleculer needs
 * up to two heartbeat timeouts to drop a node that doesn't respond.
 */
const JOIN_TIMEOUT_MS = 30_000;
/**
 * How long a stopping node waits for the other nodes to notice that it is leaving. It must be well below the time that
 * a supervisor allows for a shutdown.
 */
const LEAVE_TIMEOUT_MS = 3_000;
const PING_TIMEOUT_MS = 1_000;
const PAUSE_STEP_MS = 50;

/** An entry in the result of Moleculer's action `$node.services`: a service, and the nodes that run it. */
interface ServiceEntry {
  fullName: string;
  nodes: string[];
}
type ServiceListCheck = (remoteServices: readonly ServiceEntry[]) => boolean;

const SERVICE_LIST_OPTIONS = { onlyAvailable: true, skipInternal: true, grouping: true };

const readyBrokers = new WeakSet<ServiceBroker>();

export const isReady = (broker: ServiceBroker): boolean => readyBrokers.has(broker);

export function readinessMiddleware({ joinMs = JOIN_TIMEOUT_MS } = {}): Middleware {
  let joinController: AbortController | undefined;
  return {
    name: "Readiness",
    created(broker: ServiceBroker) {
      // `broker.stop` is wrapped, because Moleculer has no hook that runs before a stopping broker starts to reject
      // calls.
      const stop = broker.stop.bind(broker);
      broker.stop = async () => {
        joinController?.abort();
        if (broker.started && broker.transit?.connected) await leaveCluster(broker);
        return stop();
      };
    },
    remoteAction: (next: (ctx: Context) => Promise<unknown>) => (ctx: Context) =>
      next(ctx).catch((error: unknown) => retryOnAnotherNode(ctx, error)),
    async started(broker: ServiceBroker) {
      joinController = new AbortController();
      if (broker.transit) void joinCluster(broker, joinMs, joinController.signal);
      else readyBrokers.add(broker);
    },
    async stopping(broker: ServiceBroker) {
      readyBrokers.delete(broker);
    },
  };
}

/**
 * Retries a call on another node if a stopping node has rejected it. This is safe, because the rejected call has not
 * run. It happens if this node was too busy to notice the shutdown in time. Calls with a stream or a fixed target node
 * are not retried.
 */
function retryOnAnotherNode(ctx: Context, error: unknown): Promise<unknown> {
  const { broker, nodeID, action, options } = ctx;
  const wasRejected =
    error instanceof Errors.ServiceNotAvailableError &&
    getField(error.data, "nodeID") === nodeID &&
    getField(error.data, "action") === action?.name;
  if (!wasRejected || !nodeID || !action?.name || options.nodeID || options.stream)
    throw error;
  broker.registry.unregisterServicesByNode(nodeID);
  return broker.call(action.name, ctx.params, { ctx });
}

/**
 * Marks this node as ready once the other nodes know all of its services, and it knows all services that they know.
 * After the timeout, it logs a warning and becomes ready anyway.
 */
async function joinCluster(
  broker: ServiceBroker,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> {
  const isUpToDate: ServiceListCheck = (remoteServices) => {
    const localServices = broker.registry.getServiceList(
      SERVICE_LIST_OPTIONS,
    ) as unknown as ServiceEntry[];
    const isKnownRemotely = ({ fullName, nodes }: ServiceEntry): boolean =>
      !nodes.includes(broker.nodeID) ||
      remoteServices.some(
        (entry) => entry.fullName === fullName && entry.nodes.includes(broker.nodeID),
      );
    const isKnownLocally = ({ fullName }: ServiceEntry): boolean =>
      localServices.some((entry) => entry.fullName === fullName);
    return localServices.every(isKnownRemotely) && remoteServices.every(isKnownLocally);
  };
  const pendingNodeIds = await announceAndWait(broker, isUpToDate, timeoutMs, signal);
  if (signal.aborted) return;
  if (pendingNodeIds.length > 0)
    broker.logger.warn(
      `${pendingNodeIds.join(", ")} did not confirm this node's services within ${timeoutMs / 1_000} s; it is ready anyway.`,
    );
  readyBrokers.add(broker);
}

async function leaveCluster(broker: ServiceBroker): Promise<void> {
  broker.registry.regenerateLocalRawInfo(true, true);
  const isUpToDate: ServiceListCheck = (remoteServices) =>
    remoteServices.every(({ nodes }) => !nodes.includes(broker.nodeID));
  await announceAndWait(broker, isUpToDate, LEAVE_TIMEOUT_MS);
}

/**
 * Announces this node's services, and polls the other nodes until the service list of each passes `isUpToDate`. It
 * never rejects.
 * @returns the ids of the nodes that have not confirmed before the timeout
 */
async function announceAndWait(
  broker: ServiceBroker,
  isUpToDate: ServiceListCheck,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<string[]> {
  const deadline = performance.now() + timeoutMs;
  const confirmedNodeIds = new Set([broker.nodeID]);
  broker.registry.discoverer.sendLocalNodeInfo().catch(() => {});
  for (let pauseMs = 0; ; pauseMs += PAUSE_STEP_MS) {
    const pendingNodeIds = broker.registry
      .getNodeList({ onlyAvailable: true })
      .flatMap(({ id }) => (confirmedNodeIds.has(id) ? [] : id));
    if (pendingNodeIds.length === 0 || signal?.aborted || performance.now() > deadline)
      return pendingNodeIds;
    await delay(pauseMs);
    await Promise.all(
      pendingNodeIds.map(
        async (id) =>
          (await checkNode(broker, id, isUpToDate, deadline)) && confirmedNodeIds.add(id),
      ),
    );
  }
}

/**
 * Returns whether another node has received this node's latest announcement, which `isUpToDate` decides from that
 * node's list of services. A node that is stopping no longer serves its list, but may still make calls if it runs a
 * gateway. Such a node is pinged instead, because its reply shows that it has processed the announcement, which was
 * sent before the ping.
 */
async function checkNode(
  broker: ServiceBroker,
  nodeID: string,
  isUpToDate: ServiceListCheck,
  deadline: number,
): Promise<boolean> {
  try {
    if (!broker.registry.getActionEndpointByNodeId("$node.services", nodeID))
      return (await broker.ping(nodeID, PING_TIMEOUT_MS)) !== null;
    const timeout = Math.max(1, Math.ceil(deadline - performance.now()));
    const options = { nodeID, timeout, tracking: false };
    return isUpToDate(await broker.call("$node.services", SERVICE_LIST_OPTIONS, options));
  } catch {
    return false;
  }
}
