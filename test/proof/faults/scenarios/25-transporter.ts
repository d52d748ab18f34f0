/**
 * Breaks Moleculer's transporter in three ways: its channel is closed while the connection stays open, a node is
 * killed, and RabbitMQ is restarted.
 */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import {
  assertRetryAfterOn503,
  assertStatuses,
  formatStatusCounts,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const RECOVERY_LIMIT_S = 15;
/** The longest allowed response time: the request timeout of 10 s, plus a second to send the response. */
const MAX_RESPONSE_TIME_S = 11;

export default scenario({
  row: 25,
  name: "transporter",
  fault:
    "The connection for calls between nodes fails: its channel is closed, a node is killed, and RabbitMQ is restarted. Every request needs that connection.",
  deadlineMs: 240_000,
  async run(lab) {
    const gateway = await lab.start("front", { services: ["gateway"], restart: true });
    const backends = await Promise.all(
      ["one", "two"].map((name) =>
        lab.start(name, { services: ["probe", "relay", "alpha", "beta"], restart: true }),
      ),
    );
    const load = lab.startLoad(20, () => lab.rest.write(gateway.url));
    await delay(2_000);
    const closedChannelMs = await closeChannels(lab, gateway, backends);
    const killedNodeMs = await killNode(lab, gateway, backends[1] as FaultNode);
    const brokerRestartMs = await restartBroker(lab, gateway);
    await load.stop();
    const responses = lab.rest.responses.filter(({ status }) => status !== 0);
    assertStatuses(responses, [201, 503]);
    assertRetryAfterOn503(responses);
    const longestMs = Math.max(...lab.rest.responses.map(({ ms }) => ms));
    lab.expectWithin("longest answer", longestMs / 1_000, "s", {
      atMost: MAX_RESPONSE_TIME_S,
    });
    lab.expectWithin(
      "dead channel was replaced or ended its process",
      closedChannelMs / 1_000,
      "s",
      {
        atMost: RECOVERY_LIMIT_S,
      },
    );
    lab.expectWithin("healed after a node was killed", killedNodeMs / 1_000, "s", {
      atMost: RECOVERY_LIMIT_S,
    });
    lab.expectWithin("healed after the broker was back", brokerRestartMs / 1_000, "s", {
      atMost: RECOVERY_LIMIT_S,
    });
    return {
      happened: formatStatusCounts(lab.rest.responses),
      healedMs: Math.max(closedChannelMs, killedNodeMs, brokerRestartMs),
    };
  },
});

/**
 * Closes the transporters' channels by deleting Moleculer's heartbeat exchange. The resulting 404 closes a channel, but
 * not its connection. Returns the longest time that a node was without a channel.
 */
async function closeChannels(
  lab: Lab,
  gateway: FaultNode,
  backends: readonly FaultNode[],
): Promise<number> {
  await lab.management(
    "DELETE",
    `/api/exchanges/${lab.vhost}/MOL-${lab.prefix}.HEARTBEAT`,
  );
  const times = await Promise.all([gateway, ...backends].map(measureChannelOutage));
  if (times.every((ms) => ms === 0)) throw new Error("No channel was closed.");
  await waitFor(() => acceptsWrites(lab, gateway), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  await Promise.all(lab.nodes.map((node) => node.ready.catch(() => {})));
  return Math.max(...times);
}

/**
 * Measures how long a node stays without a transporter channel. Usually the node's watchdog exits the process. But if a
 * message arrives on the closed channel, amqplib closes the connection, and the transporter reconnects.
 * @returns the time in milliseconds, or 0 if the channel stayed open because another node had already declared the
 * deleted exchange again
 */
async function measureChannelOutage(node: FaultNode): Promise<number> {
  const findLastLog = (state: string): number =>
    node.log.lastIndexOf(`AMQP channel is ${state}`);
  const waitOptions = { deadlineMs: 10_000, message: "the closed channel" };
  if (!(await waitFor(() => findLastLog("closed") >= 0, waitOptions).catch(() => false)))
    return 0;
  const startedAt = performance.now();
  await waitFor(
    () => node.exits.length > 0 || findLastLog("created") > findLastLog("closed"),
    {
      message: `a new channel or the end of ${node.name}`,
    },
  );
  return performance.now() - startedAt;
}

async function killNode(
  lab: Lab,
  gateway: FaultNode,
  victim: FaultNode,
): Promise<number> {
  await waitFor(() => acceptsWrites(lab, gateway), {
    deadlineMs: 60_000,
    message: "writes through both",
    everyMs: 200,
  });
  const { at: killedAt } = await victim.kill();
  await waitFor(() => acceptsWrites(lab, gateway), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  return performance.now() - killedAt;
}

async function restartBroker(lab: Lab, gateway: FaultNode): Promise<number> {
  await lab.servers.rabbit.kill();
  await delay(2_000);
  await lab.servers.rabbit.start();
  const startedAt = performance.now();
  await waitFor(() => acceptsWrites(lab, gateway), {
    deadlineMs: 60_000,
    message: "writes again",
    everyMs: 200,
  });
  return performance.now() - startedAt;
}

/** Returns whether ten writes in a row succeed. That many are sent so that every node behind the gateway gets some. */
async function acceptsWrites(lab: Lab, gateway: FaultNode): Promise<boolean> {
  for (let n = 0; n < 10; n++) {
    const { status } = await lab.rest.write(gateway.url);
    if (status !== 201) return false;
  }
  return true;
}
