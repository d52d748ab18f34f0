/**
 * A node is ready when the others can call it, and it serves until they have stopped calling. Moleculer announces a
 * node's services up to a second after they have started, and refuses calls 0.1 s after withdrawing them, whether or not
 * the others have heard. So the node asks them what they know.
 */
import { setTimeout as delay } from "node:timers/promises";
import { type Context, Errors, type Middleware, type ServiceBroker } from "moleculer";
import { getField } from "#backbone/basics";
import { asMiddleware } from "#backbone/support";

/** Moleculer needs up to two heartbeat timeouts to give up a silent node. */
const JOIN_MS = 30_000;
/** A part of the time that a supervisor allows for a stop. */
const LEAVE_MS = 3_000;
const PONG_MS = 1_000;
const PAUSE_MS = 50;

/** An entry of `$node.services`. */
interface Offer {
  fullName: string;
  nodes: string[];
}
type Agrees = (offers: readonly Offer[]) => boolean;

const OFFERS = { onlyAvailable: true, skipInternal: true, grouping: true };

const ready = new WeakSet<ServiceBroker>();

export const isReady = (broker: ServiceBroker): boolean => ready.has(broker);

export function readinessMiddleware({ joinMs = JOIN_MS } = {}): Middleware {
  let running: AbortController | undefined;
  return asMiddleware({
    name: "Readiness",
    created(broker: ServiceBroker) {
      // No hook runs before Moleculer refuses calls.
      const stop = broker.stop.bind(broker);
      broker.stop = async () => {
        running?.abort();
        if (broker.started && broker.transit?.connected) await leave(broker);
        return stop();
      };
    },
    remoteAction: (next: (ctx: Context) => Promise<unknown>) => (ctx: Context) =>
      next(ctx).catch((error: unknown) => callAnother(ctx, error)),
    async started(broker: ServiceBroker) {
      running = new AbortController();
      if (broker.transit) void join(broker, joinMs, running.signal);
      else ready.add(broker);
    },
    async stopping(broker: ServiceBroker) {
      ready.delete(broker);
    },
  });
}

/**
 * A call that a stopping node has refused has not run, so another node can take it. That happens if this one was too
 * busy to hear of the stop in time, and nodes of 1.3.0 do not wait at all.
 */
function callAnother(ctx: Context, error: unknown): Promise<unknown> {
  const { broker, nodeID, action, options } = ctx;
  const isRefused =
    error instanceof Errors.ServiceNotAvailableError &&
    getField(error.data, "nodeID") === nodeID &&
    getField(error.data, "action") === action?.name;
  if (!isRefused || !nodeID || !action?.name || options.nodeID || options.stream)
    throw error;
  broker.registry.unregisterServicesByNode(nodeID);
  return broker.call(action.name, ctx.params, { ctx });
}

/** The others must know all services of this node, and this node all services that they know. */
async function join(broker: ServiceBroker, ms: number, stop: AbortSignal): Promise<void> {
  const agrees: Agrees = (offers) => {
    const known = broker.registry.getServiceList(OFFERS) as unknown as Offer[];
    const isListed = ({ fullName, nodes }: Offer): boolean =>
      !nodes.includes(broker.nodeID) ||
      offers.some(
        (one) => one.fullName === fullName && one.nodes.includes(broker.nodeID),
      );
    const isKnown = ({ fullName }: Offer): boolean =>
      known.some((one) => one.fullName === fullName);
    return known.every(isListed) && offers.every(isKnown);
  };
  const missing = await announce(broker, agrees, ms, stop);
  if (stop.aborted) return;
  if (missing.length > 0)
    broker.logger.warn(
      `${missing.join(", ")} did not confirm this node's services within ${ms / 1_000} s; it is ready anyway.`,
    );
  ready.add(broker);
}

async function leave(broker: ServiceBroker): Promise<void> {
  broker.registry.regenerateLocalRawInfo(true, true);
  const agrees: Agrees = (offers) =>
    offers.every(({ nodes }) => !nodes.includes(broker.nodeID));
  await announce(broker, agrees, LEAVE_MS);
}

/** Never rejects. @returns the nodes that have not agreed in time */
async function announce(
  broker: ServiceBroker,
  agrees: Agrees,
  ms: number,
  stop?: AbortSignal,
): Promise<string[]> {
  const deadline = performance.now() + ms;
  const done = new Set([broker.nodeID]);
  broker.registry.discoverer.sendLocalNodeInfo().catch(() => {});
  for (let pauseMs = 0; ; pauseMs += PAUSE_MS) {
    const missing = broker.registry
      .getNodeList({ onlyAvailable: true })
      .flatMap(({ id }) => (done.has(id) ? [] : id));
    if (missing.length === 0 || stop?.aborted || performance.now() > deadline)
      return missing;
    await delay(pauseMs);
    await Promise.all(
      missing.map(
        async (id) => (await ask(broker, id, agrees, deadline)) && done.add(id),
      ),
    );
  }
}

/** A node that stops answers no call, but a gateway still makes some. Its pong shows that it has caught up. */
async function ask(
  broker: ServiceBroker,
  nodeID: string,
  agrees: Agrees,
  deadline: number,
): Promise<boolean> {
  try {
    if (!broker.registry.getActionEndpointByNodeId("$node.services", nodeID))
      return (await broker.ping(nodeID, PONG_MS)) !== null;
    const timeout = Math.max(1, Math.ceil(deadline - performance.now()));
    const options = { nodeID, timeout, tracking: false };
    return agrees(await broker.call("$node.services", OFFERS, options));
  } catch {
    return false;
  }
}
