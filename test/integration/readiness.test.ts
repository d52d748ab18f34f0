/** Tests that a node becomes ready only when other nodes can call it, and keeps serving until they know of its stop. */
import { describe, expect, it } from "@jest/globals";
import { Errors, ServiceBroker } from "moleculer";
import { createUniquePrefix, createVhost } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { isReady, readinessMiddleware } from "#shared/node/readiness";
import { AtMostOnceTransporter } from "#shared/node/transporter";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";

const vhost = await setUp(async (defer) => {
  const vhost = await createVhost();
  defer(vhost.dispose);
  return vhost;
});
const afterTest = deferPerTest();

/**
 * Creates a node with the action `{nodeID}.name`. While `held` is an array, the node queues the INFO packets of other
 * nodes there instead of handling them, as a busy node would.
 */
function createNode(namespace, nodeID, options) {
  const node = { held: undefined, holds: () => true, answered: 0 };
  const busy = {
    transitMessageHandler: (next) => (command, packet) => {
      if (command === "RES") node.answered++;
      if (command !== "INFO" || !node.held || !node.holds(packet.payload.sender))
        return next(command, packet);
      node.held.push(() => next(command, packet));
    },
  };
  node.catchUp = () => {
    for (const handle of node.held.splice(0)) handle();
    node.held = undefined;
  };
  node.broker = new ServiceBroker({
    namespace,
    nodeID,
    transporter: new AtMostOnceTransporter({ url: [vhost.amqpUrl], socketOptions: {} }),
    errorRegenerator: new AppErrorRegenerator(),
    logger: false,
    skipProcessEventRegistration: true,
    // Moleculer's own periodic announcements are effectively turned off, so that no test can depend on them.
    transit: { serviceChangedDebounceTime: 3_600_000 },
    heartbeatInterval: 3_600,
    heartbeatTimeout: 3_600,
    registry: { stopDelay: 0 },
    middlewares: [readinessMiddleware(options), busy],
  });
  node.broker.createService({ name: nodeID, actions: { name: () => nodeID } });
  node.ready = () =>
    waitFor(() => isReady(node.broker), { message: `${nodeID} is ready` });
  node.start = () =>
    node.broker
      .start()
      .then(node.ready)
      .then(() => node);
  node.hasAsked = (since = node.answered) =>
    waitFor(() => node.answered > since + 1, { message: `${nodeID} asks twice` });
  afterTest(async () => {
    node.broker.localServiceChanged.cancel();
    await node.broker.stop();
  });
  return node;
}

it("a new node becomes ready only after a busy node has discovered the new node's services", async () => {
  const namespace = createUniquePrefix();
  const gateway = await createNode(namespace, "gateway").start();
  gateway.held = [];
  const newNode = createNode(namespace, "fresh");
  await newNode.broker.start();
  await newNode.hasAsked();
  expect(isReady(newNode.broker)).toBe(false);
  gateway.catchUp();
  await newNode.ready();
  expect(await gateway.broker.call("fresh.name")).toBe("fresh");
});

it("a new node becomes ready only after it has discovered all services that the other nodes know", async () => {
  const namespace = createUniquePrefix();
  await createNode(namespace, "relay").start();
  await createNode(namespace, "domains").start();
  const gateway = createNode(namespace, "gateway");
  Object.assign(gateway, { held: [], holds: (sender) => sender === "domains" });
  await gateway.broker.start();
  await gateway.hasAsked();
  expect(isReady(gateway.broker)).toBe(false);
  gateway.catchUp();
  await gateway.ready();
  expect(await gateway.broker.call("domains.name")).toBe("domains");
});

it("a new node becomes ready after the timeout `joinMs` if another node doesn't respond, and stays ready when that one leaves", async () => {
  const namespace = createUniquePrefix();
  const unresponsive = await createNode(namespace, "deaf").start();
  unresponsive.held = [];
  const newNode = await createNode(namespace, "fresh", { joinMs: 200 }).start();
  unresponsive.catchUp();
  await unresponsive.broker.stop();
  expect(isReady(newNode.broker)).toBe(true);
});

it("a stopping node keeps answering calls from a busy node until the busy node has noticed the shutdown", async () => {
  const namespace = createUniquePrefix();
  const old = await createNode(namespace, "old").start();
  const gateway = await createNode(namespace, "gateway").start();
  gateway.held = [];
  const stopped = old.broker.stop();
  await old.hasAsked();
  expect(await gateway.broker.call("old.name")).toBe("old");
  gateway.catchUp();
  await stopped;
  expect(isReady(old.broker)).toBe(false);
});

it("a node finishes stopping even if another node never notices the shutdown", async () => {
  const namespace = createUniquePrefix();
  const old = await createNode(namespace, "old").start();
  const unresponsive = await createNode(namespace, "deaf").start();
  unresponsive.held = [];
  await old.broker.stop();
  expect(old.broker.transit.connected).toBe(false);
});

describe("calls that a stopping node rejects", () => {
  /**
   * Sets up a cluster in which `old` has withdrawn its services and rejects calls, but the gateway does not know that
   * yet.
   */
  async function stopWithoutGatewayNoticing() {
    const namespace = createUniquePrefix();
    const gateway = await createNode(namespace, "gateway").start();
    const [old, newNode] = ["old", "fresh"].map((id) => createNode(namespace, id));
    const [entered, released] = [Promise.withResolvers(), Promise.withResolvers()];
    const executedOn = [];
    for (const { broker } of [old, newNode]) {
      const work = (ctx) => {
        executedOn.push(broker.nodeID);
        ctx.meta.by = broker.nodeID;
        if (ctx.params.fails)
          throw new Errors.ServiceNotAvailableError({
            action: "other.work",
            nodeID: broker.nodeID,
          });
      };
      broker.createService({ name: "things", actions: { work } });
    }
    old.broker.middlewares.add({
      stopping() {
        entered.resolve();
        return released.promise;
      },
    });
    await Promise.all([old.start(), newNode.start()]);
    gateway.held = [];
    // Calls Moleculer's own `stop`, which doesn't wait for the other nodes.
    const stopped = ServiceBroker.prototype.stop.call(old.broker);
    afterTest(() => {
      released.resolve();
      return stopped;
    });
    await entered.promise;
    return { caller: gateway.broker, ran: executedOn };
  }

  it("the call is retried on another node, and runs once", async () => {
    const { caller, ran: executedOn } = await stopWithoutGatewayNoticing();
    const calls = [1, 2].map(() => caller.call("things.work"));
    await Promise.all(calls);
    expect(executedOn).toEqual(["fresh", "fresh"]);
    expect(calls.map(({ ctx }) => ctx.meta.by)).toEqual(["fresh", "fresh"]);
  });

  it("a call is not retried if it targets a specific node, or if it has run and failed", async () => {
    const { caller, ran: executedOn } = await stopWithoutGatewayNoticing();
    await expect(caller.call("things.work", {}, { nodeID: "old" })).rejects.toThrow(
      "not available",
    );
    await Promise.all(
      [1, 2].map(() =>
        expect(caller.call("things.work", { fails: true })).rejects.toThrow("other.work"),
      ),
    );
    expect(executedOn).toEqual(["fresh", "fresh"]);
  });
});
