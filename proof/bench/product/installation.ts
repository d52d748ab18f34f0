/**
 * One node with every service, started with the options of its own commit, on a MongoDB and a RabbitMQ of its own. So
 * the processor time of the three processes belongs to this code alone.
 */
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Db, MongoClient } from "mongodb";
import { startServers } from "../../../cli/servers/servers.ts";
import { createWorld, type World } from "../../world/cluster.ts";
import { type NodeProcess, startNode } from "../../world/node-process.ts";
import type { Rest } from "../../world/product.ts";
import { ROOT } from "../../world/root.ts";
import { management } from "../../world/servers.ts";
import { waitFor } from "../../world/waits.ts";
import type { Figures } from "../lib/bench.ts";
import { child } from "../lib/children.ts";
import { processorMs } from "../lib/cost.ts";
import { MEASURED_SETTINGS } from "../lib/node.ts";

/** Processor time in milliseconds. */
export type Times = Readonly<Record<"all" | "node" | "mongod" | "RabbitMQ", number>>;

export interface Spent {
  readonly ms: Times;
  /** Commands to MongoDB, by collection and name. */
  readonly commands: Figures;
}

const COUNTER = `--import=${new URL("./count-commands.ts", import.meta.url)}`;
const COUNTS = "commands ";
/** No handler waits so long for other events to share its transaction. */
const QUIET_MS = 1_000;
const LOOK_MS = 250;

export class Installation {
  readonly #world: World;
  readonly #node: NodeProcess;
  readonly #servers: Readonly<Record<"mongod" | "RabbitMQ", number>>;

  private constructor(
    world: World,
    node: NodeProcess,
    servers: Readonly<Record<"mongod" | "RabbitMQ", number>>,
  ) {
    this.#world = world;
    this.#node = node;
    this.#servers = servers;
  }

  /** It runs until the end of the run. @param place installations that start together need different numbers */
  static async start(root: string, place: number): Promise<Installation> {
    const servers = await serversAt(place);
    const world = await createWorld({}, servers);
    child(() => world.client.close());
    // The second path is that of commits up to 1.1.0.
    const [file = ""] = globSync("{cli/supervisor,scripts/lib}/nodes.ts", { cwd: root });
    const options = await import(pathToFileURL(join(root, file)).href);
    const node = await startNode(
      world,
      { ...options.NODE_MALLOC, ...MEASURED_SETTINGS, MONGO_URL: servers.mongoUrl },
      { root, flags: [...options.NODE_FLAGS, COUNTER] },
    );
    // Its data are discarded, and a node that is still starting is slow to stop.
    child(async () => {
      node.child.kill("SIGKILL");
      await node.exited;
    });
    await node.ready().catch((error: unknown) => {
      console.error(node.logs().slice(-2_000));
      throw error;
    });
    const { pid } = await world.client.db("admin").command({ serverStatus: 1 });
    const [{ os_pid }] = await management("GET", "/api/nodes", undefined, servers);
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

  /** Makes MongoDB write out now what earlier work has left for its next checkpoint. */
  async checkpoint(): Promise<void> {
    await this.#world.client.db("admin").command({ fsync: 1 });
  }

  /** Everything that the installation spends meanwhile counts, also what it would have spent idle. */
  async spentOn(work: () => Promise<unknown>): Promise<Spent> {
    const counted = await this.#commands();
    const before = this.#times();
    await work();
    const ms = less(this.#times(), before) as Times;
    const commands = Object.entries(less(await this.#commands(), counted));
    return { ms, commands: Object.fromEntries(commands.filter(([, n]) => n > 0)) };
  }

  /**
   * Every effect is a transaction, so the work is over when they have ceased and `isDone` confirms it.
   * @returns the time of the last commit, in milliseconds since 1970
   */
  async lastEffect(isDone: () => Promise<boolean>): Promise<number> {
    const deadline = Date.now() + 300_000;
    while (Date.now() < deadline) {
      await delay(LOOK_MS);
      const at = await lastCommit(this.#world.client);
      if (Date.now() - at >= QUIET_MS && (await isDone())) return at;
    }
    throw new Error(`The effects did not come to an end.\n${this.#node.logs()}`);
  }

  #times(): Times {
    const node = processorMs(this.pid);
    const mongod = processorMs(this.#servers.mongod);
    const RabbitMQ = processorMs(this.#servers.RabbitMQ);
    return { all: node + mongod + RabbitMQ, node, mongod, RabbitMQ };
  }

  async #commands(): Promise<Figures> {
    const seen = this.#node.logs().length;
    this.#node.child.kill("SIGUSR2");
    const wholeLines = () => this.#node.logs().slice(seen).split("\n").slice(0, -1);
    const line = await waitFor(() => wholeLines().find((one) => one.startsWith(COUNTS)), {
      message: "the node's counts of commands",
    });
    return JSON.parse(line.slice(COUNTS.length));
  }
}

async function serversAt(place: number) {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-bench-"));
  child(async () => rmSync(dataDir, { recursive: true, force: true }));
  const starting = startServers({
    dataDir,
    binDir: join(ROOT, ".data", "bin"),
    ports: { mongo: 29_217 + place * 100, amqp: 7_772 + place * 100 },
    permitsDeprecated: true,
  });
  child(async () => (await starting).stop());
  const { mongoUrl, amqpUrl, managementUrl } = await starting;
  return { mongoUrl, amqpUrl, managementUrl: new URL(String(managementUrl)).origin };
}

async function lastCommit(client: MongoClient): Promise<number> {
  const entry = await client
    .db("local")
    .collection<{ wall: Date }>("oplog.rs", { readConcern: { level: "local" } })
    .findOne(
      { "o.applyOps": { $exists: true }, multiOpType: { $exists: false } },
      { sort: { $natural: -1 }, projection: { wall: 1 } },
    );
  return entry?.wall.getTime() ?? 0;
}

const less = (after: Figures, before: Figures): Figures =>
  Object.fromEntries(
    Object.entries(after).map(([name, value]) => [name, value - (before[name] ?? 0)]),
  );
