/** A RabbitMQ cluster of three nodes on loopback: own epmd, one cookie, quorum queues with a member on every node. */
import { randomBytes } from "node:crypto";
import { chmodSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findRabbit } from "../../../cli/servers/rabbitmq-binary.ts";
import {
  RABBIT_USER,
  type RabbitNodeSpec,
  rabbitmqctl,
  rabbitReady,
  spawnRabbit,
  writeRabbitFiles,
} from "../../../cli/servers/rabbitmq-node.ts";
import { stopLeftOver } from "../../../cli/system/left-over.ts";
import { freePort } from "../../../cli/system/ports.ts";
import { isAlive, pidOf } from "../../../cli/system/processes.ts";
import { signal } from "../../world/signals.ts";
import { waitFor } from "../../world/waits.ts";
import type { OwnServers } from "./scenario.ts";

export interface RabbitClusterOptions {
  dataDir: string;
  /** Where unpacked programs are kept. */
  binDir: string;
  nodes?: number;
}

const READY_MS = 120_000;
const EPMD_STOP_MS = 2_000;

export class RabbitNode {
  readonly spec: RabbitNodeSpec;
  #pid = 0;
  constructor(spec: RabbitNodeSpec) {
    this.spec = spec;
  }

  /** Waits until the node has fully booted, because a vhost created earlier would never start on it. */
  async start(): Promise<void> {
    this.#pid = pidOf(spawnRabbit(this.spec));
    await rabbitReady(this.spec, this.#pid);
    await this.ctl("await_startup");
  }
  /** SIGKILL of the whole process group: the Erlang VM and its helpers. */
  async kill(): Promise<void> {
    if (this.#pid === 0) return;
    signal(-this.#pid, "SIGKILL");
    await waitFor(() => !isAlive(this.#pid), { message: "the end of RabbitMQ" });
  }
  /** Sends SIGSTOP: the process keeps its connections but stops responding. */
  hang(): void {
    signal(-this.#pid, "SIGSTOP");
  }
  wake(): void {
    signal(-this.#pid, "SIGCONT");
  }

  ctl(...args: string[]): Promise<string> {
    return rabbitmqctl(this.spec, args);
  }

  /** The management API of this node. */
  async api<T>(path: string): Promise<T> {
    const { ports, password } = this.spec;
    const authorization = `Basic ${Buffer.from(`${RABBIT_USER}:${password}`).toString("base64")}`;
    const answer = await fetch(`http://127.0.0.1:${ports.management}/api${path}`, {
      headers: { authorization },
      signal: AbortSignal.timeout(5_000),
    });
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
    return (await answer.json()) as T;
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
    const cluster = new RabbitCluster(await specs(dataDir, binDir, count));
    const [first, ...others] = cluster.nodes;
    try {
      // The first node forms the cluster, which the others then join.
      await first?.start();
      await Promise.all(others.map((node) => node.start()));
      await cluster.healthy();
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  /** The first node's address. */
  get url(): string {
    const { password, ports } = (this.nodes[0] as RabbitNode).spec;
    return `amqp://${RABBIT_USER}:${password}@127.0.0.1:${ports.amqp}`;
  }
  /** Processes get all hosts. The runner uses only the first node, so it must not query while that node is down. */
  get addresses(): Required<Pick<OwnServers, "amqpUrl" | "amqpHosts" | "managementUrl">> {
    const ports = this.nodes.map(({ spec }) => spec.ports);
    return {
      amqpUrl: this.url,
      amqpHosts: ports.map(({ amqp }) => `127.0.0.1:${amqp}`).join(","),
      managementUrl: `http://127.0.0.1:${ports[0]?.management}`,
    };
  }

  /** The leader of a quorum queue, as reported by any live node. */
  async leaderOf(vhost: string, queue: string): Promise<RabbitNode> {
    const path = `/queues/${encodeURIComponent(vhost)}/${encodeURIComponent(queue)}`;
    const { leader } = await (await this.#living()).api<{ leader: string }>(path);
    const node = this.nodes.find(({ spec }) => spec.name === leader);
    if (!node) throw new Error(`${queue} is led by ${leader}, which is none of ours`);
    return node;
  }

  /** Waits until every node runs and knows all others. */
  async healthy(): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const nodes = await (await this.#living())
        .api<{ running: boolean }[]>("/nodes")
        .catch(() => []);
      return nodes.filter(({ running }) => running).length === this.nodes.length;
    };
    const message = "a complete RabbitMQ cluster; see its logs";
    await waitFor(isComplete, { deadlineMs: READY_MS, message, everyMs: 200 });
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
    // The shared epmd is identified by the folder of whichever node started it.
    await Promise.all(this.nodes.map(({ spec }) => stopLeftOver(spec.dir, EPMD_STOP_MS)));
  }

  async #living(): Promise<RabbitNode> {
    for (const node of this.nodes) {
      const answers = await node.api("/overview").then(
        () => true,
        () => false,
      );
      if (answers) return node;
    }
    throw new Error("No node of the cluster answers.");
  }
}

async function specs(
  dataDir: string,
  binDir: string,
  count: number,
): Promise<RabbitNode[]> {
  const rabbit = await findRabbit(binDir);
  const password = randomBytes(18).toString("hex");
  const cookie = randomBytes(20).toString("hex").toUpperCase();
  const epmd = await freePort(4_500);
  const names = Array.from({ length: count }, (_, at) => `residents-${at}@localhost`);
  // The first node seeks no peers, because RabbitMQ 4 would wait minutes for them.
  const settingsOf = (name: string): string[] => [
    "collect_statistics_interval = 500",
    ...(name === names[0]
      ? []
      : [
          "cluster_formation.peer_discovery_backend = classic_config",
          `cluster_formation.classic_config.nodes.1 = ${names[0]}`,
          `cluster_formation.classic_config.nodes.2 = ${name}`,
        ]),
  ];
  const taken: number[] = [epmd];
  const free = async (wanted: number): Promise<number> => {
    const port = await freePort(wanted, taken);
    taken.push(port);
    return port;
  };
  const nodes: RabbitNode[] = [];
  for (const [at, name] of names.entries()) {
    const dir = join(dataDir, `rabbitmq-${at}`);
    const ports = {
      amqp: await free(5_850),
      management: await free(15_850),
      distribution: await free(25_850),
      epmd,
    };
    const spec = {
      rabbit,
      dir,
      log: join(dataDir, `rabbitmq-${at}.log`),
      name,
      ports,
      password,
      settings: settingsOf(name),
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
