/**
 * Each of three machines runs the whole product, a RabbitMQ server and a MongoDB server. Simulated users keep working
 * while the network is partitioned in three ways.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Machine } from "#harness/machine";
import { buildSandboxSettings, getWebhookUrl } from "#harness/paying";
import { allServices, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { LeaseDoc } from "../../../../mixins/relay/lease-rules.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { createFixture } from "../lib/fixture.ts";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import { assertNoDeadLetters } from "../lib/measure.ts";
import { CLUSTER_PORTS } from "../partitions/broker.ts";
import { type CutOptions, ROUTER_ADDRESS } from "../partitions/network.ts";
import {
  partitionScenario,
  readHealth,
  type Site,
  startNodeOn,
  waitUntilHealthy,
} from "../partitions/site.ts";

const MIN_PARTITION_MS = 40_000;
/**
 * The services of each node. The test services are included, because the gateway reports "ready" only if they run too.
 */
const SERVICES = [...new Set([...allServices, ...TEST_NODE_SERVICES])];

export default partitionScenario({
  row: 51,
  name: "product-partitioned",
  fault:
    "The product runs on three machines. First the machine of MongoDB's primary is cut off, then the relay's machine receives nothing, and then one RabbitMQ server loses the others.",
  domain: "product",
  alone: "it is the whole product",
  layout: { brokers: 3, settings: "advised", mongo: "three" },
  async run(lab, site) {
    const { network, machines, mongo } = site;
    const sandbox = await lab.openSandbox(ROUTER_ADDRESS);
    const env = buildSandboxSettings(sandbox);
    const nodes: FaultNode[] = [];
    for (const machine of machines)
      nodes.push(await startNodeOn(lab, machine, SERVICES, env));
    // The gateway that gets the users' requests and the webhooks. Like a load balancer, the test moves it to the
    // majority side of each partition.
    let gateway = nodes[0] as FaultNode;
    const fixture = await createFixture(new Rest(gateway.url));
    const getUrl = (): string => gateway.url;
    const users = [
      lab.addResident(fixture, getUrl),
      lab.addCourtBooker(fixture, getUrl),
      lab.addQuoteCustomer(fixture, getUrl),
    ];

    const partitions: [string, () => Promise<Machine | undefined>, CutOptions][] = [
      ["the primary's machine", async () => (await mongo.primary()).machine, {}],
      ["the relay's machine", () => findRelayMachine(lab, site), { isOneWay: true }],
      ["a broker", async () => machines[0], { ports: CLUSTER_PORTS }],
    ];
    let healedMs = 0;
    for (const [name, findMachine, cutOptions] of partitions) {
      const machine = await waitFor(findMachine, { message: name });
      gateway = nodes[
        machines.findIndex((candidate) => candidate !== machine)
      ] as FaultNode;
      sandbox.webhooks.url = getWebhookUrl(gateway);
      network.cut(machine, cutOptions);
      const downtimeMs = await measureDowntime(lab, gateway);
      lab.expectWithin(
        `without ${name}, tickets got through after`,
        downtimeMs / 1_000,
        "s",
        {
          atMost: 90,
        },
      );
      healedMs = Math.max(healedMs, downtimeMs);
      await delay(Math.max(0, MIN_PARTITION_MS - downtimeMs));
      network.heal();
      await mongo.healthy();
      for (const node of nodes) await waitUntilHealthy(node);
    }
    await assertNoDeadLetters(lab);
    return { happened: users.map(({ summary }) => summary).join("; "), healedMs };
  },
});

async function findRelayMachine(
  lab: Lab,
  { machines }: Site,
): Promise<Machine | undefined> {
  const lease = await lab.database("relay").collection<LeaseDoc>("leases").findOne();
  return machines.find(({ address }) => lease?.holder.includes(address));
}

/** Returns the milliseconds until the gateway is ready and the search service has handled a newly created ticket. */
async function measureDowntime(lab: Lab, gateway: FaultNode): Promise<number> {
  const startedAt = Date.now();
  // Tickets of the first two seconds are ignored, because their events may have got through before the network was cut.
  const newTicketFilter = {
    eventType: "ticket.created",
    timestamp: { $gt: new Date(startedAt + 2_000) },
  };
  let lastObservation = "nothing";
  const hasRecovered = async (): Promise<boolean> => {
    const rows = await lab
      .database("tickets")
      .collection("outbox")
      .find(newTicketFilter)
      .toArray();
    const eventId = { $in: rows.map((row) => row.eventId) };
    const inbox = lab.database("search").collection("inbox");
    const handledCount = await inbox.countDocuments({ eventId });
    const health = await readHealth(gateway);
    lastObservation = `${handledCount} of ${rows.length} tickets, and ${JSON.stringify(health)}`;
    return handledCount > 0 && health.status === "ready";
  };
  const recordError = (error: unknown): void => {
    lastObservation = String(error);
  };
  await waitFor(() => hasRecovered().catch(recordError), {
    deadlineMs: 180_000,
    everyMs: 1_000,
    message: () =>
      `a new ticket in the search, and a ready gateway; seen: ${lastObservation}`,
  });
  return Date.now() - startedAt;
}
