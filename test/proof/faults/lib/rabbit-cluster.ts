/**
 * Runs a RabbitMQ cluster on localhost, by default with three nodes. The nodes share an Erlang cookie and a dedicated
 * epmd (Erlang's port mapper), and every quorum queue has a member on each node.
 */
import { randomBytes } from "node:crypto";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import { findRabbit } from "../../../../cli/servers/rabbitmq-binary.ts";
import {
  RABBIT_USER,
  type RabbitNodeSpec,
  rabbitmqctl,
  spawnRabbit,
  waitForRabbit,
  writeRabbitFiles,
} from "../../../../cli/servers/rabbitmq-node.ts";
import { stopLeftovers } from "../../../../cli/system/leftovers.ts";
import { findFreePort } from "../../../../cli/system/ports.ts";
import { isAlive, requirePid } from "../../../../cli/system/processes.ts";
import type { OwnServers } from "./scenario.ts";

export interface RabbitClusterOptions {
  dataDir: string;
  /** The folder for the unpacked server programs. */
  binDir: string;
  nodes?: number;
}

const READY_TIMEOUT_MS = 120_000;
const EPMD_STOP_TIMEOUT_MS = 2_000;

export class RabbitNode {
  readonly spec: RabbitNodeSpec;
  #pid = 0;
  constructor(spec: RabbitNodeSpec) {
    this.spec = spec;
  }

  /**
   * Starts the node and waits until it has fully booted, because a vhost that is created earlier would never start on
   * it.
   */
  async start(): Promise<void> {
    this.#pid = requirePid(spawnRabbit(this.spec));
    await waitForRabbit(this.spec, this.#pid);
    await this.ctl("await_startup");
  }
  /** Sends SIGKILL to the node's whole process group, which is the Erlang VM and its helper processes. */
  async kill(): Promise<void> {
    if (this.#pid === 0) return;
    sendSignal(-this.#pid, "SIGKILL");
    await waitFor(() => !isAlive(this.#pid), { message: "the end of RabbitMQ" });
  }
  /** Freezes the node with SIGSTOP, so that it keeps its connections but stops responding. */
  hang(): void {
    sendSignal(-this.#pid, "SIGSTOP");
  }
  wake(): void {
    sendSignal(-this.#pid, "SIGCONT");
  }

  ctl(...args: string[]): Promise<string> {
    return rabbitmqctl(this.spec, args);
  }

  /** Sends a GET request to this node's management API, and returns the parsed response. */
  async api<T>(path: string): Promise<T> {
    const { ports, password } = this.spec;
    const authorization = `Basic ${Buffer.from(`${RABBIT_USER}:${password}`).toString("base64")}`;
    const response = await fetch(`http://127.0.0.1:${ports.management}/api${path}`, {
      headers: { authorization },
      signal: AbortSignal.timeout(5_000),
    });
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return (await response.json()) as T;
  }
}

export class RabbitCluster {
  readonly nodes: readonly RabbitNode[];
  private constructor(nodes: readonly RabbitNode[]) {
    this.nodes = nodes;
  }

  static async start({
    dataDir,
    binDir,
    nodes: count = 3,
  }: RabbitClusterOptions): Promise<RabbitCluster> {
    const cluster = new RabbitCluster(await prepareNodes(dataDir, binDir, count));
    const [firstNode, ...otherNodes] = cluster.nodes;
    try {
      // The first node forms the cluster, which the others then join.
      await firstNode?.start();
      await Promise.all(otherNodes.map((node) => node.start()));
      await cluster.waitUntilHealthy();
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  /** The AMQP URL of the first node. */
  get url(): string {
    const { password, ports } = (this.nodes[0] as RabbitNode).spec;
    return `amqp://${RABBIT_USER}:${password}@127.0.0.1:${ports.amqp}`;
  }
  /**
   * The cluster's addresses. The processes under test get all hosts in `amqpHosts`. The test itself uses only the first
   * node, so it must not query RabbitMQ while that node is down.
   */
  get addresses(): Required<Pick<OwnServers, "amqpUrl" | "amqpHosts" | "managementUrl">> {
    const ports = this.nodes.map(({ spec }) => spec.ports);
    return {
      amqpUrl: this.url,
      amqpHosts: ports.map(({ amqp }) => `127.0.0.1:${amqp}`).join(","),
      managementUrl: `http://127.0.0.1:${ports[0]?.management}`,
    };
  }

  /** Returns the node that leads a quorum queue, according to the first node that responds. */
  async findLeader(vhost: string, queue: string): Promise<RabbitNode> {
    const path = `/queues/${encodeURIComponent(vhost)}/${encodeURIComponent(queue)}`;
    const { leader } = await (await this.#findLiveNode()).api<{ leader: string }>(path);
    const node = this.nodes.find(({ spec }) => spec.name === leader);
    if (!node) throw new Error(`${queue} is led by ${leader}, which is none of ours`);
    return node;
  }

  /** Waits until the management API reports all nodes as running. */
  async waitUntilHealthy(): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const nodes = await (await this.#findLiveNode())
        .api<{ running: boolean }[]>("/nodes")
        .catch(() => []);
      return nodes.filter(({ running }) => running).length === this.nodes.length;
    };
    const message = "a complete RabbitMQ cluster; see its logs";
    await waitFor(isComplete, { deadlineMs: READY_TIMEOUT_MS, message, everyMs: 200 });
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    // Stops the shared epmd. It is found by the folder of the node that started it, so every node's folder is tried.
    await Promise.all(
      this.nodes.map(({ spec }) => stopLeftovers(spec.dir, EPMD_STOP_TIMEOUT_MS)),
    );
  }

  async #findLiveNode(): Promise<RabbitNode> {
    for (const node of this.nodes) {
      const isResponding = await node.api("/overview").then(
        () => true,
        () => false,
      );
      if (isResponding) return node;
    }
    throw new Error("No node of the cluster answers.");
  }
}

async function prepareNodes(
  dataDir: string,
  binDir: string,
  count: number,
): Promise<RabbitNode[]> {
  const rabbit = await findRabbit(binDir);
  const password = randomBytes(18).toString("hex");
  const cookie = randomBytes(20).toString("hex").toUpperCase();
  const epmd = await findFreePort(4_500);
  const names = Array.from(
    { length: count },
    (_, index) => `residents-${index}@localhost`,
  );
  // The first node gets no peer discovery, because RabbitMQ 4 would wait minutes for peers that have not started yet.
  const buildSettings = (name: string): string[] => [
    "collect_statistics_interval = 500",
    ...(name === names[0]
      ? []
      : [
          "cluster_formation.peer_discovery_backend = classic_config",
          `cluster_formation.classic_config.nodes.1 = ${names[0]}`,
          `cluster_formation.classic_config.nodes.2 = ${name}`,
        ]),
  ];
  const usedPorts: number[] = [epmd];
  const reservePort = async (preferredPort: number): Promise<number> => {
    const port = await findFreePort(preferredPort, usedPorts);
    usedPorts.push(port);
    return port;
  };
  const nodes: RabbitNode[] = [];
  for (const [index, name] of names.entries()) {
    const dir = join(dataDir, `rabbitmq-${index}`);
    const ports = {
      amqp: await reservePort(5_850),
      management: await reservePort(15_850),
      distribution: await reservePort(25_850),
      epmd,
    };
    const spec = {
      rabbit,
      dir,
      log: join(dataDir, `rabbitmq-${index}.log`),
      name,
      ports,
      password,
      settings: buildSettings(name),
    };
    writeRabbitFiles(spec);
    writeCookie(dir, cookie);
    nodes.push(new RabbitNode(spec));
  }
  return nodes;
}

function writeCookie(dir: string, cookie: string): void {
  mkdirSync(dir, { recursive: true });
  const file = join(dir, ".erlang.cookie");
  writeFileSync(file, cookie);
  chmodSync(file, 0o400);
}
