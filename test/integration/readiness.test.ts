/** A node is ready when the others can call it, and serves until they have stopped calling. */
import { describe, expect, it } from "@jest/globals";
import { Errors, ServiceBroker } from "moleculer";
import { AppErrorRegenerator } from "#shared/domain/app-error-regenerator";
import { isReady, readinessMiddleware } from "#shared/node/readiness";
import { AtMostOnceTransporter } from "#shared/node/transporter";
import { createVhost, uniquePrefix } from "../../proof/world/servers.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";

const vhost = await setUp(async (defer) => {
  const vhost = await createVhost();
  defer(vhost.dispose);
  return vhost;
});
const afterTest = deferPerTest();

/** It offers `{nodeID}.name`. While `held` is a list, the announcements of others wait there, as on a busy node. */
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
    // Nothing here may depend on Moleculer's own announcements.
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

it("is ready when a busy node has heard of its services, and not before", async () => {
  const namespace = uniquePrefix();
  const gateway = await createNode(namespace, "gateway").start();
  gateway.held = [];
  const fresh = createNode(namespace, "fresh");
  await fresh.broker.start();
  await fresh.hasAsked();
  expect(isReady(fresh.broker)).toBe(false);
  gateway.catchUp();
  await fresh.ready();
  expect(await gateway.broker.call("fresh.name")).toBe("fresh");
});

it("is ready when it knows the services that the others know", async () => {
  const namespace = uniquePrefix();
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

it("gets ready in the end beside a node that never hears of it, and stays so when another leaves", async () => {
  const namespace = uniquePrefix();
  const deaf = await createNode(namespace, "deaf").start();
  deaf.held = [];
  const fresh = await createNode(namespace, "fresh", { joinMs: 200 }).start();
  deaf.catchUp();
  await deaf.broker.stop();
  expect(isReady(fresh.broker)).toBe(true);
});

it("serves a busy node until that has heard of its stop", async () => {
  const namespace = uniquePrefix();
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

it("stops beside a node that never hears of it", async () => {
  const namespace = uniquePrefix();
  const old = await createNode(namespace, "old").start();
  const deaf = await createNode(namespace, "deaf").start();
  deaf.held = [];
  await old.broker.stop();
  expect(old.broker.transit.connected).toBe(false);
});

describe("a call that a stopping node refuses", () => {
  /** `old` has withdrawn its services and refuses calls, but the gateway has not heard of it. */
  async function stopUnheard() {
    const namespace = uniquePrefix();
    const gateway = await createNode(namespace, "gateway").start();
    const [old, fresh] = ["old", "fresh"].map((id) => createNode(namespace, id));
    const [entered, released] = [Promise.withResolvers(), Promise.withResolvers()];
    const ran = [];
    for (const { broker } of [old, fresh]) {
      const work = (ctx) => {
        ran.push(broker.nodeID);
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
    await Promise.all([old.start(), fresh.start()]);
    gateway.held = [];
    // As a node of 1.3.0, which does not wait.
    const stopped = ServiceBroker.prototype.stop.call(old.broker);
    afterTest(() => {
      released.resolve();
      return stopped;
    });
    await entered.promise;
    return { caller: gateway.broker, ran };
  }

  it("runs once, on another node", async () => {
    const { caller, ran } = await stopUnheard();
    const calls = [1, 2].map(() => caller.call("things.work"));
    await Promise.all(calls);
    expect(ran).toEqual(["fresh", "fresh"]);
    expect(calls.map(({ ctx }) => ctx.meta.by)).toEqual(["fresh", "fresh"]);
  });

  it("is not repeated if it names its node, nor is one that has run and failed", async () => {
    const { caller, ran } = await stopUnheard();
    await expect(caller.call("things.work", {}, { nodeID: "old" })).rejects.toThrow(
      "not available",
    );
    await Promise.all(
      [1, 2].map(() =>
        expect(caller.call("things.work", { fails: true })).rejects.toThrow("other.work"),
      ),
    );
    expect(ran).toEqual(["fresh", "fresh"]);
  });
});
