/** Three machines with the servers of a scenario, and what scenarios on them have in common. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Health } from "#backbone/operations";
import { findRabbit } from "../../../cli/servers/rabbitmq-binary.ts";
import type { Machine } from "../../world/machine.ts";
import { MongoSet } from "../../world/mongo-set.ts";
import { useServers } from "../../world/servers.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import { type Outcome, type Scenario, scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";
import { Broker, readAdvisedSettings } from "./broker.ts";
import { Network } from "./network.ts";

type Three<T> = readonly [T, T, T];

export interface Site {
  readonly network: Network;
  readonly machines: Three<Machine>;
  readonly brokers: Three<Broker>;
  readonly mongo: MongoSet;
}

interface Layout {
  /** How many run at first. */
  brokers: 1 | 3;
  /** RabbitMQ's own, or those of our manifests. */
  settings: "default" | "advised";
  /** `one` is on the second machine; an arbiter is on the third. */
  mongo: "one" | "three" | "two and an arbiter";
}

interface Definition
  extends Pick<Scenario, "row" | "name" | "fault" | "short" | "domain" | "alone"> {
  layout: Layout;
  run(lab: Lab, site: Site): Promise<Outcome>;
}

/** The times of the health check are multiples of the lease, so these nodes have the product's defaults. */
const DEFAULT_TIMES = { RELAY_LEASE_MS: "5000", RELAY_SWEEP_MS: "30000" };

/** A scenario whose servers and nodes are on machines between which it can cut the network. */
export function partitionScenario({ layout, run, ...definition }: Definition): Scenario {
  let site: Site;
  return scenario({
    alone: "three machines leave it no processor time",
    ...definition,
    needsNamespaces: true,
    deadlineMs: 900_000,
    async own(dataDir) {
      site = await startSite(join(dataDir, definition.name), layout);
      const amqpHosts = site.brokers.map(({ urls }) => new URL(urls.amqpUrl).host).join();
      // The runner asks a broker that stays in the majority.
      const asked = site.brokers[layout.brokers === 1 ? 0 : 1];
      const servers = { mongoUrl: site.mongo.url, ...asked.urls };
      useServers(servers);
      // The end of the namespaces ends the servers.
      return {
        ...servers,
        amqpHosts,
        listQueues: (vhost) => asked.listQueues(vhost),
        stop: async () => {},
      };
    },
    run: (lab) => run(lab, site).finally(() => site.network.heal()),
  });
}

async function startSite(dataDir: string, layout: Layout): Promise<Site> {
  mkdirSync(dataDir, { recursive: true });
  const network = await Network.create(3);
  const machines = network.machines as Three<Machine>;
  const rabbit = await findRabbit(BIN_DIR);
  const brokers = machines.map((one) => new Broker(one, rabbit, dataDir));
  const settings = layout.settings === "advised" ? readAdvisedSettings() : [];
  const [seed, ...others] = brokers as [Broker, Broker, Broker];
  const mongo = await MongoSet.start({
    dataDir,
    binDir: BIN_DIR,
    machines: layout.mongo === "one" ? [machines[1]] : machines,
    hasArbiter: layout.mongo === "two and an arbiter",
  });
  await seed.start(settings);
  if (layout.brokers === 3) for (const one of others) await one.start(settings, seed);
  return { network, machines, brokers: [seed, ...others], mongo };
}

/** Like a supervisor, it restarts the node if that exits. */
export const startOn = (
  lab: Lab,
  machine: Machine,
  services: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<FaultNode> =>
  lab.start(`node-${machine.address}`, {
    machine,
    services,
    restart: true,
    env: { ...DEFAULT_TIMES, ...env },
  });

export async function readHealth(gateway: FaultNode): Promise<Health & { http: number }> {
  const answer = await fetch(`${gateway.url}/health/ready`);
  return { http: answer.status, ...((await answer.json()) as Health) };
}

/** @returns the first health that fits */
export function waitForHealth(
  gateway: FaultNode,
  what: string,
  fits: (health: Health) => boolean,
): Promise<Health & { http: number }> {
  let last: Health | undefined;
  const look = async () => {
    const health = await readHealth(gateway).catch(() => undefined);
    last = health;
    return health && fits(health) ? health : undefined;
  };
  const message = (): string => `${what}; health says ${JSON.stringify(last)}`;
  return waitFor(look, { deadlineMs: 180_000, everyMs: 500, message });
}

export const waitUntilWell = (gateway: FaultNode): Promise<Health> =>
  waitForHealth(
    gateway,
    "a health without problems",
    ({ status, problems }) => status === "ready" && problems.length === 0,
  );

export function promiseNoExits(lab: Lab): void {
  const failed = lab.nodes.flatMap(({ exits }) => exits).filter(({ code }) => code !== 0);
  lab.promise("nodes that exited by themselves", failed.length, "", { atMost: 0 });
}
