/**
 * Starts one node with all services, using the Node.js options of the commit that it runs. The node gets a MongoDB and
 * a RabbitMQ of its own, so that the processor time of all three processes is caused only by the measured code.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Db, MongoClient } from "mongodb";
import { createWorld, type World } from "#harness/cluster";
import { type NodeProcess, startNode } from "#harness/node-process";
import type { Rest } from "#harness/product";
import { ROOT } from "#harness/root";
import { callManagementApi } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { startServers } from "../../../../cli/servers/servers.ts";
import type { Figures } from "../lib/bench.ts";
import { registerCleanup } from "../lib/cleanups.ts";
import { readProcessorMs } from "../lib/cost.ts";
import { MEASURED_SETTINGS } from "../lib/node.ts";

/** The processor time of each process and the total (`all`), in milliseconds. */
export type ProcessorTimes = Readonly<
  Record<"all" | "node" | "mongod" | "RabbitMQ", number>
>;

export interface ResourceUsage {
  readonly ms: ProcessorTimes;
  /** The number of commands that were sent to MongoDB, by collection and command, such as `tickets.outbox insert`. */
  readonly commands: Figures;
}

const COUNTER_FLAG = `--import=${new URL("./count-commands.ts", import.meta.url)}`;
const COUNTS_PREFIX = "commands ";
/**
 * After this time without a commit, the background work may be finished. It is longer than any handler waits to collect
 * events for a batch.
 */
const QUIET_MS = 1_000;
const POLL_MS = 250;

export class Installation {
  readonly #world: World;
  readonly #node: NodeProcess;
  readonly #serverPids: Readonly<Record<"mongod" | "RabbitMQ", number>>;

  private constructor(
    world: World,
    node: NodeProcess,
    serverPids: Readonly<Record<"mongod" | "RabbitMQ", number>>,
  ) {
    this.#world = world;
    this.#node = node;
    this.#serverPids = serverPids;
  }

  /**
   * Starts the servers and a node with the code in `root`. They keep running until all benchmarks have ended.
   * @param portOffset selects the servers' ports, so installations that start at the same time need different values
   */
  static async start(root: string, portOffset: number): Promise<Installation> {
    const servers = await startDedicatedServers(portOffset);
    const world = await createWorld({}, servers);
    registerCleanup(() => world.client.close());
    const options = await import(
      pathToFileURL(join(root, "cli/supervisor/nodes.ts")).href
    );
    const node = await startNode(
      world,
      { ...options.NODE_MALLOC, ...MEASURED_SETTINGS, MONGO_URL: servers.mongoUrl },
      { root, flags: [...options.NODE_FLAGS, COUNTER_FLAG] },
    );
    // The node is killed instead of being shut down, because its data are discarded anyway and a node that is still
    // starting is slow to stop.
    registerCleanup(async () => {
      node.child.kill("SIGKILL");
      await node.exited;
    });
    await node.ready().catch((error: unknown) => {
      console.error(node.logs().slice(-2_000));
      throw error;
    });
    const { pid } = await world.client.db("admin").command({ serverStatus: 1 });
    const [{ os_pid }] = await callManagementApi("GET", "/api/nodes", undefined, servers);
    return new Installation(world, node, {
      mongod: Number(pid),
      RabbitMQ: Number(os_pid),
    });
  }

  get rest(): Rest {
    return this.#node.rest;
  }

  get pid(): number {
    return Number(this.#node.child.pid);
  }

  database(service: string): Db {
    return this.#world.client.db(`${this.#world.env.DB_PREFIX}_${service}`);
  }

  /**
   * Makes MongoDB flush its pending writes to disk now, so that the checkpoint for earlier work doesn't fall into the
   * next measurement.
   */
  async checkpoint(): Promise<void> {
    await this.#world.client.db("admin").command({ fsync: 1 });
  }

  /**
   * Runs `work`, and returns the processor time and the MongoDB commands that the installation has used meanwhile. What
   * an idle installation uses is not subtracted.
   */
  async measureUsage(work: () => Promise<unknown>): Promise<ResourceUsage> {
    const commandsBefore = await this.#readCommandCounts();
    const before = this.#readProcessorTimes();
    await work();
    const ms = subtractFigures(this.#readProcessorTimes(), before) as ProcessorTimes;
    const commands = Object.entries(
      subtractFigures(await this.#readCommandCounts(), commandsBefore),
    );
    return { ms, commands: Object.fromEntries(commands.filter(([, n]) => n > 0)) };
  }

  /**
   * Waits until the background work has finished. All such work commits transactions, so it has finished when nothing
   * has been committed for a second and `isDone` returns true.
   * @returns the time of the last commit, in milliseconds since 1970
   */
  async waitForLastCommit(isDone: () => Promise<boolean>): Promise<number> {
    const deadline = Date.now() + 300_000;
    while (Date.now() < deadline) {
      await delay(POLL_MS);
      const committedAt = await findLastCommitTime(this.#world.client);
      if (Date.now() - committedAt >= QUIET_MS && (await isDone())) return committedAt;
    }
    throw new Error(`The effects did not come to an end.\n${this.#node.logs()}`);
  }

  #readProcessorTimes(): ProcessorTimes {
    const node = readProcessorMs(this.pid);
    const mongod = readProcessorMs(this.#serverPids.mongod);
    const RabbitMQ = readProcessorMs(this.#serverPids.RabbitMQ);
    return { all: node + mongod + RabbitMQ, node, mongod, RabbitMQ };
  }

  async #readCommandCounts(): Promise<Figures> {
    const logOffset = this.#node.logs().length;
    this.#node.child.kill("SIGUSR2");
    const readNewLines = () =>
      this.#node.logs().slice(logOffset).split("\n").slice(0, -1);
    const line = await waitFor(
      () => readNewLines().find((logLine) => logLine.startsWith(COUNTS_PREFIX)),
      {
        message: "the node's counts of commands",
      },
    );
    return JSON.parse(line.slice(COUNTS_PREFIX.length));
  }
}

async function startDedicatedServers(portOffset: number) {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-bench-"));
  registerCleanup(async () => rmSync(dataDir, { recursive: true, force: true }));
  const starting = startServers({
    dataDir,
    binDir: join(ROOT, ".data", "bin"),
    ports: { mongo: 29_217 + portOffset * 100, amqp: 7_772 + portOffset * 100 },
  });
  registerCleanup(async () => (await starting).stop());
  const { mongoUrl, amqpUrl, managementUrl } = await starting;
  return { mongoUrl, amqpUrl, managementUrl: new URL(String(managementUrl)).origin };
}

async function findLastCommitTime(client: MongoClient): Promise<number> {
  const entry = await client
    .db("local")
    .collection<{ wall: Date }>("oplog.rs", { readConcern: { level: "local" } })
    .findOne(
      { "o.applyOps": { $exists: true }, multiOpType: { $exists: false } },
      { sort: { $natural: -1 }, projection: { wall: 1 } },
    );
  return entry?.wall.getTime() ?? 0;
}

const subtractFigures = (after: Figures, before: Figures): Figures =>
  Object.fromEntries(
    Object.entries(after).map(([name, value]) => [name, value - (before[name] ?? 0)]),
  );
