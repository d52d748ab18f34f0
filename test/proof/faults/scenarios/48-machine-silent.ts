/**
 * The machine of one RabbitMQ server stops responding, as after a power cut. Every request needs Moleculer's
 * transporter, whose queues were on that machine.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Machine } from "#harness/machine";
import { waitFor } from "#harness/waits";
import type { Lab } from "../lib/lab.ts";
import { findLongestGap, formatStatusCounts, readEffectTimes } from "../lib/measure.ts";
import { type Broker, CLUSTER_PORTS } from "../partitions/broker.ts";
import {
  expectNoExits,
  partitionScenario,
  startNodeOn,
  waitUntilHealthy,
} from "../partitions/site.ts";

const CUT_MS = 60_000;
const OBSERVE_AFTER_HEAL_MS = 30_000;

export default partitionScenario({
  row: 48,
  name: "machine-silent",
  fault:
    "On three machines with the recommended settings, the machine with all RabbitMQ clients stops responding. Later its RabbitMQ is cut off, together with the gateway on that machine.",
  layout: { brokers: 3, settings: "advised", mongo: "one" },
  async run(lab, { network, machines, brokers: [firstBroker, secondBroker] }) {
    const [firstMachine, secondMachine, thirdMachine] = machines;
    const gateway = await startNodeOn(lab, secondMachine, ["gateway"]);
    await startNodeOn(lab, thirdMachine, ["probe", "relay", "alpha", "beta"]);
    await waitUntilHealthy(gateway);
    const load = lab.startLoad(10, () => lab.rest.write(gateway.url));
    await delay(5_000);

    const cutAt = Date.now();
    network.cut(firstMachine);
    const healedMs = await measureRequestGap(lab);
    const eventGapMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      cutAt,
      cutAt + CUT_MS,
    );
    lab.expectWithin("silent: longest time without a call", healedMs / 1_000, "s", {
      atMost: 20,
    });
    lab.expectWithin("silent: longest time without an effect", eventGapMs / 1_000, "s", {
      atMost: 45,
    });
    network.heal();
    const healGapMs = await measureRequestGap(lab, OBSERVE_AFTER_HEAL_MS);
    lab.expectWithin("returned: longest time without a call", healGapMs / 1_000, "s", {
      atMost: 15,
    });
    await waitUntilHealthy(gateway);

    // The reconnections may have left each node on any server, but the next cut must separate the two.
    await moveTransporter(lab, secondMachine, firstBroker);
    await moveTransporter(lab, thirdMachine, secondBroker);
    await waitUntilHealthy(gateway);
    network.cut(firstMachine, { ports: CLUSTER_PORTS });
    const splitGapMs = await measureRequestGap(lab);
    lab.expectWithin("cut off: longest time without a call", splitGapMs / 1_000, "s", {
      // The lower limit checks the setup: a shorter gap would mean that both nodes were on the same side of the
      // partition.
      atLeast: 5,
      atMost: 50,
    });
    network.heal();
    await waitUntilHealthy(gateway);
    await load.stop();
    expectNoExits(lab);
    return { happened: formatStatusCounts(lab.rest.responses), healedMs };
  },
});

interface Connection {
  name: string;
  node: string;
  peer_host?: string;
  client_properties?: { connection_name?: string };
}

/** Closes the transporter's connection of the node on `machine`, until that node has connected to `broker`. */
async function moveTransporter(
  lab: Lab,
  machine: Machine,
  broker: Broker,
): Promise<void> {
  const closeOthers = async (): Promise<boolean> => {
    const connections = (await broker.get<Connection[]>("/api/connections")).filter(
      ({ peer_host, client_properties }) =>
        peer_host === machine.address &&
        client_properties?.connection_name?.startsWith("transporter"),
    );
    const others = connections.filter(({ node }) => node !== broker.name);
    // A failure is ignored, because the list may still show a connection that has closed.
    await Promise.allSettled(
      others.map(({ name }) =>
        lab.management("DELETE", `/api/connections/${encodeURIComponent(name)}`),
      ),
    );
    return connections.length > 0 && others.length === 0;
  };
  await waitFor(closeOthers, {
    deadlineMs: 120_000,
    everyMs: 2_000,
    message: `a connection from ${machine.address} to ${broker.name}`,
  });
}

/** Waits for `durationMs`, and returns the longest time in that period without a successful request, in milliseconds. */
async function measureRequestGap(lab: Lab, durationMs = CUT_MS): Promise<number> {
  const startedAt = performance.now();
  await delay(durationMs);
  const times = lab.rest.responses.flatMap(({ status, at: sentAt, ms }) =>
    status === 201 ? sentAt + ms : [],
  );
  return findLongestGap(times, startedAt, startedAt + durationMs);
}
