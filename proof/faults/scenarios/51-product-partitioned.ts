/** The whole product, a broker and a mongod on each of three machines. People keep using it while the network splits. */
import { setTimeout as delay } from "node:timers/promises";
import type { LeaseDoc } from "../../../mixins/relay/lease-rules.ts";
import type { Machine } from "../../world/machine.ts";
import { paidAt, webhooksOf } from "../../world/paying.ts";
import { allServices, Rest } from "../../world/product.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { settle } from "../lib/house.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import { noDeadLetters } from "../lib/measure.ts";
import { BETWEEN_BROKERS } from "../partitions/broker.ts";
import { type Cut, ROUTER } from "../partitions/network.ts";
import {
  partitionScenario,
  readHealth,
  type Site,
  startOn,
  waitUntilWell,
} from "../partitions/site.ts";

const LEAST_MS = 40_000;
/** A gateway is ready only if the probe services run too. */
const SERVICES = [...new Set([...allServices, ...ALL])];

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
    const sandbox = await lab.openSandbox(ROUTER);
    const env = paidAt(sandbox);
    const nodes: FaultNode[] = [];
    for (const machine of machines)
      nodes.push(await startOn(lab, machine, SERVICES, env));
    // As a load balancer would, it sends people and webhooks to a machine of the majority.
    let front = nodes[0] as FaultNode;
    const settled = await settle(new Rest(front.url));
    const urlOf = (): string => front.url;
    const people = [
      lab.addResident(settled, urlOf),
      lab.addGuest(settled, urlOf),
      lab.addDealer(settled, urlOf),
    ];

    const partitions: [string, () => Promise<Machine | undefined>, Cut][] = [
      ["the primary's machine", async () => (await mongo.primary()).machine, {}],
      ["the relay's machine", () => findRelay(lab, site), { isOneWay: true }],
      ["a broker", async () => machines[0], { ports: BETWEEN_BROKERS }],
    ];
    let healedMs = 0;
    for (const [name, find, cut] of partitions) {
      const machine = await waitFor(find, { message: name });
      front = nodes[machines.findIndex((one) => one !== machine)] as FaultNode;
      sandbox.webhooks.url = webhooksOf(front);
      network.cut(machine, cut);
      const ms = await measureStandstill(lab, front);
      lab.promise(`without ${name}, tickets got through after`, ms / 1_000, "s", {
        atMost: 90,
      });
      healedMs = Math.max(healedMs, ms);
      await delay(Math.max(0, LEAST_MS - ms));
      network.heal();
      await mongo.healthy();
      for (const node of nodes) await waitUntilWell(node);
    }
    await noDeadLetters(lab);
    return { happened: people.map(({ told }) => told).join("; "), healedMs };
  },
});

async function findRelay(lab: Lab, { machines }: Site): Promise<Machine | undefined> {
  const lease = await lab.database("relay").collection<LeaseDoc>("leases").findOne();
  return machines.find(({ address }) => lease?.holder.includes(address));
}

/** From now until health is ready, and a ticket of this time has passed outbox, relay, RabbitMQ and a consumer. */
async function measureStandstill(lab: Lab, front: FaultNode): Promise<number> {
  const since = Date.now();
  // A ticket from the first moments may have been on its way before the cut.
  const late = {
    eventType: "ticket.created",
    timestamp: { $gt: new Date(since + 2_000) },
  };
  let seen = "nothing";
  const works = async (): Promise<boolean> => {
    const rows = await lab.database("tickets").collection("outbox").find(late).toArray();
    const eventId = { $in: rows.map((row) => row.eventId) };
    const inbox = lab.database("search").collection("inbox");
    const handled = await inbox.countDocuments({ eventId });
    const health = await readHealth(front);
    seen = `${handled} of ${rows.length} tickets, and ${JSON.stringify(health)}`;
    return handled > 0 && health.status === "ready";
  };
  const note = (error: unknown): void => {
    seen = String(error);
  };
  await waitFor(() => works().catch(note), {
    deadlineMs: 180_000,
    everyMs: 1_000,
    message: () => `a new ticket in the search, and a ready gateway; seen: ${seen}`,
  });
  return Date.now() - since;
}
