/**
 * TCP proxies inject network faults into three connections: for events, for Moleculer's transporter, and to MongoDB.
 * Each connection belongs to a different node.
 */
import { setTimeout as delay } from "node:timers/promises";
import { TcpProxy } from "#harness/proxy";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import { assertNoDeadLetters, readEffectTimes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

/**
 * The longest allowed recovery. A node's watchdog exits the process after 15 s of silence from the transporter, and the
 * restart can take more than 5 s on a slow machine.
 */
const RECOVERY_LIMIT_S = 25;
const proxies: TcpProxy[] = [];

interface Link {
  name: string;
  proxy: TcpProxy;
  node: FaultNode;
  /**
   * Returns whether the connection has worked since the fault ended. That time is passed twice, as a value of
   * `performance.now()` and of `Date.now()`.
   */
  isWorking: (restoredAt: number, restoredAtWallClock: number) => Promise<boolean>;
}

interface Fault {
  name: string;
  begin: (proxy: TcpProxy) => void;
  /** How long the fault lasts, or 0 if it is instantaneous. The recovery time is measured from its end. */
  durationMs: number;
}

const FAULTS: readonly Fault[] = [
  {
    name: "200 ms latency",
    begin: (proxy) => proxy.slow({ latencyMs: 200 }),
    durationMs: 6_000,
  },
  {
    name: "64 kB/s",
    begin: (proxy) => proxy.slow({ bytesPerSecond: 64 * 1024 }),
    durationMs: 6_000,
  },
  { name: "reset", begin: (proxy) => proxy.reset(), durationMs: 0 },
  { name: "black hole", begin: (proxy) => proxy.swallow(), durationMs: 14_000 },
  { name: "half-open", begin: (proxy) => proxy.halfOpen(), durationMs: 0 },
];

export default scenario({
  row: 9,
  name: "links",
  fault:
    "Each connection to RabbitMQ and MongoDB is delayed by 200 ms, limited to 64 kB/s, reset, made to lose all data, and left half-open.",
  deadlineMs: 240_000,
  // This starts no servers, and only closes the proxies at the very end, because the nodes still need them during the
  // final check.
  startServers: async () => ({
    stop: async () => void (await Promise.all(proxies.map((proxy) => proxy.close()))),
  }),
  async run(lab) {
    const links = await openLinks(lab);
    const load = lab.startLoad(10, () => lab.events.write());
    const reportLines: string[] = [];
    let longestMs = 0;
    try {
      for (const fault of FAULTS) {
        const recoveryTimes = await Promise.all(
          links.map((link) => injectAndMeasure(link, fault)),
        );
        const slowestMs = Math.max(...recoveryTimes);
        longestMs = Math.max(longestMs, slowestMs);
        reportLines.push(
          `${fault.name} ${links.map(({ name }, index) => `${name} ${((recoveryTimes[index] ?? 0) / 1_000).toFixed(1)}`).join(", ")} s`,
        );
        lab.expectWithin(`healed after ${fault.name}`, slowestMs / 1_000, "s", {
          atMost: RECOVERY_LIMIT_S,
        });
      }
    } finally {
      await load.stop();
      await Promise.all(links.map(({ node }) => node.ready.catch(() => {})));
    }
    await assertNoDeadLetters(lab);
    return { happened: reportLines.join("; "), healedMs: longestMs };
  },
});

async function injectAndMeasure(
  { proxy, isWorking }: Link,
  { begin, durationMs }: Fault,
): Promise<number> {
  begin(proxy);
  await delay(durationMs);
  proxy.restore();
  const restoredAt = performance.now();
  const restoredAtWallClock = Date.now();
  await waitFor(() => isWorking(restoredAt, restoredAtWallClock), {
    deadlineMs: 60_000,
    message: "a link that works",
    everyMs: 100,
  });
  return performance.now() - restoredAt;
}

async function openLinks(lab: Lab): Promise<Link[]> {
  const { AMQP_URL, MONGO_URL } = lab.world.env;
  const [events, transporter, mongo] = await Promise.all([
    TcpProxy.to(AMQP_URL, 5672),
    TcpProxy.to(AMQP_URL, 5672),
    TcpProxy.to(MONGO_URL, 27017),
  ]);
  proxies.push(events, transporter, mongo);
  // Connects directly, because replica set discovery would give the driver the server's real address and bypass the
  // proxy.
  const directUrl = new URL(mongo.through(MONGO_URL));
  directUrl.search = "?directConnection=true";
  const [eventsNode, transporterNode, mongoNode] = await Promise.all([
    lab.start("events", {
      services: TEST_NODE_SERVICES,
      restart: true,
      env: { AMQP_URL: events.through(AMQP_URL) },
    }),
    lab.start("transporter", {
      services: ["gateway"],
      restart: true,
      env: { TRANSPORTER_URL: transporter.through(AMQP_URL) },
    }),
    lab.start("mongo", {
      services: TEST_NODE_SERVICES,
      restart: true,
      env: { MONGO_URL: directUrl.href },
    }),
  ]);
  const createConsumeCheck =
    (node: FaultNode) => async (_: number, restoredAtWallClock: number) =>
      (await readEffectTimes(lab, "beta", node.pid)).some(
        (time) => time > restoredAtWallClock,
      );
  const createWriteCheck = (node: FaultNode) => async () =>
    node.isUp && (await lab.rest.write(node.url)).status === 201;
  return [
    {
      name: "events",
      proxy: events,
      node: eventsNode,
      isWorking: createConsumeCheck(eventsNode),
    },
    // This node runs only the gateway, so every write that it accepts goes through the transporter.
    {
      name: "transporter",
      proxy: transporter,
      node: transporterNode,
      isWorking: createWriteCheck(transporterNode),
    },
    {
      name: "MongoDB",
      proxy: mongo,
      node: mongoNode,
      isWorking: async (restoredAt, restoredAtWallClock) =>
        (await createWriteCheck(mongoNode)()) &&
        (await createConsumeCheck(mongoNode)(restoredAt, restoredAtWallClock)),
    },
  ];
}
