/**
 * Sets up three simulated machines with RabbitMQ and MongoDB for the network partition scenarios, and has helpers for
 * those scenarios.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Health } from "#backbone/operations";
import type { Machine } from "#harness/machine";
import { MongoSet } from "#harness/mongo-set";
import { useServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { findRabbit } from "../../../../cli/servers/rabbitmq-binary.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import { type Outcome, type Scenario, scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";
import { Broker, readRecommendedSettings } from "./broker.ts";
import { Network } from "./network.ts";

type Triple<T> = readonly [T, T, T];

export interface Site {
  readonly network: Network;
  readonly machines: Triple<Machine>;
  readonly brokers: Triple<Broker>;
  readonly mongo: MongoSet;
}

interface Layout {
  /** The number of RabbitMQ servers that run at the start. */
  brokers: 1 | 3;
  /** Whether RabbitMQ has its default settings, or the settings that our Kubernetes manifest recommends. */
  settings: "default" | "advised";
  /** The members of the MongoDB replica set. A single member runs on the second machine, and an arbiter on the third. */
  mongo: "one" | "three" | "two and an arbiter";
}

interface Definition
  extends Pick<Scenario, "row" | "name" | "fault" | "short" | "domain" | "alone"> {
  layout: Layout;
  run(lab: Lab, site: Site): Promise<Outcome>;
}

/**
 * The product's default timing for the relay. The other scenarios use a shorter lease, but that would also shorten the
 * health check's time limits, which are multiples of the lease.
 */
const DEFAULT_RELAY_TIMING = { RELAY_LEASE_MS: "5000", RELAY_SWEEP_MS: "30000" };

/**
 * Defines a scenario whose servers and nodes run on three simulated machines, so that it can cut the network between
 * them.
 */
export function partitionScenario({ layout, run, ...definition }: Definition): Scenario {
  let site: Site;
  return scenario({
    alone: "three machines leave it no processor time",
    ...definition,
    needsNamespaces: true,
    deadlineMs: 900_000,
    async startServers(dataDir) {
      site = await startSite(join(dataDir, definition.name), layout);
      const amqpHosts = site.brokers.map(({ urls }) => new URL(urls.amqpUrl).host).join();
      // In a cluster, the test itself connects to the second broker, because that broker stays in the majority.
      const queriedBroker = site.brokers[layout.brokers === 1 ? 0 : 1];
      const servers = { mongoUrl: site.mongo.url, ...queriedBroker.urls };
      useServers(servers);
      // `stop` does nothing, because the servers are killed when the scenario's PID namespace ends.
      return {
        ...servers,
        amqpHosts,
        listQueues: (vhost) => queriedBroker.listQueues(vhost),
        stop: async () => {},
      };
    },
    run: (lab) => run(lab, site).finally(() => site.network.heal()),
  });
}

async function startSite(dataDir: string, layout: Layout): Promise<Site> {
  mkdirSync(dataDir, { recursive: true });
  const network = await Network.create(3);
  const machines = network.machines as Triple<Machine>;
  const rabbit = await findRabbit(BIN_DIR);
  const brokers = machines.map((machine) => new Broker(machine, rabbit, dataDir));
  const settings = layout.settings === "advised" ? readRecommendedSettings() : [];
  const [seed, ...otherBrokers] = brokers as [Broker, Broker, Broker];
  const mongo = await MongoSet.start({
    dataDir,
    binDir: BIN_DIR,
    machines: layout.mongo === "one" ? [machines[1]] : machines,
    hasArbiter: layout.mongo === "two and an arbiter",
  });
  await seed.start(settings);
  if (layout.brokers === 3)
    for (const broker of otherBrokers) await broker.start(settings, seed);
  return { network, machines, brokers: [seed, ...otherBrokers], mongo };
}

/** Starts a node on a simulated machine. The node is restarted whenever it exits, as under a supervisor. */
export const startNodeOn = (
  lab: Lab,
  machine: Machine,
  services: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<FaultNode> =>
  lab.start(`node-${machine.address}`, {
    machine,
    services,
    restart: true,
    env: { ...DEFAULT_RELAY_TIMING, ...env },
  });

export async function readHealth(gateway: FaultNode): Promise<Health & { http: number }> {
  const response = await fetch(`${gateway.url}/health/ready`);
  return { http: response.status, ...((await response.json()) as Health) };
}

/** Polls a gateway's health report until `predicate` accepts it, and returns that report. */
export function waitForHealth(
  gateway: FaultNode,
  description: string,
  predicate: (health: Health) => boolean,
): Promise<Health & { http: number }> {
  let lastHealth: Health | undefined;
  const poll = async () => {
    const health = await readHealth(gateway).catch(() => undefined);
    lastHealth = health;
    return health && predicate(health) ? health : undefined;
  };
  const message = (): string =>
    `${description}; health says ${JSON.stringify(lastHealth)}`;
  return waitFor(poll, { deadlineMs: 180_000, everyMs: 500, message });
}

export const waitUntilHealthy = (gateway: FaultNode): Promise<Health> =>
  waitForHealth(
    gateway,
    "a health without problems",
    ({ status, problems }) => status === "ready" && problems.length === 0,
  );

export function expectNoExits(lab: Lab): void {
  const failedExits = lab.nodes
    .flatMap(({ exits }) => exits)
    .filter(({ code }) => code !== 0);
  lab.expectWithin("nodes that exited by themselves", failedExits.length, "", {
    atMost: 0,
  });
}
