/** A MongoDB replica set of several members, each of which can be killed, stopped and started again. */
import type { ChildProcess } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { MongoClient } from "mongodb";
import { type MongodSpec, spawnMongod } from "../../cli/servers/mongod.ts";
import { findMongod } from "../../cli/servers/mongod-binary.ts";
import { claimRandomPort } from "../../cli/system/ports.ts";
import {
  isAlive,
  requirePid,
  startServer,
  stopProcess,
} from "../../cli/system/processes.ts";
import { commandOn, type Machine } from "./machine.ts";
import { signal } from "./signals.ts";
import { waitFor } from "./waits.ts";

export interface MongoSetOptions {
  /** Its members' data and logs. */
  dataDir: string;
  /** Where downloaded programs are kept. */
  binDir: string;
  /** Default: `rs0`. */
  name?: string;
  members?: number;
  /** One member on each. Default: all on loopback. */
  machines?: readonly Machine[];
  /** The last member is an arbiter, and only the first can be the primary. */
  hasArbiter?: boolean;
  /** Default: true. */
  forTests?: boolean;
  /** Further arguments of each mongod. */
  extra?: readonly string[];
}

const READY_MS = 60_000;
/**
 * As docs/operators/deployment.md advises. With MongoDB's defaults (10 s each, and a catch-up that waits for the hung member as
 * well) a set whose primary hangs has no new one for 20 s and more.
 */
export const ELECTION_SETTINGS = {
  electionTimeoutMillis: 5_000,
  heartbeatTimeoutSecs: 5,
  catchUpTimeoutMillis: 2_000,
};

/** One mongod of the set. Its data stays over a kill. */
export class MongoMember {
  readonly spec: MongodSpec;
  readonly machine: Machine | undefined;
  #pid = 0;
  constructor(spec: MongodSpec, machine?: Machine) {
    this.spec = spec;
    this.machine = machine;
  }

  get host(): string {
    return `${this.machine?.address ?? "127.0.0.1"}:${this.spec.port}`;
  }
  get pid(): number {
    return this.#pid;
  }

  start(): void {
    if (!isAlive(this.#pid) || this.#pid === 0) this.#pid = requirePid(this.#spawn());
  }
  #spawn(): ChildProcess {
    if (!this.machine) return spawnMongod(this.spec);
    const { binary, setName, port, dbPath, cacheGb, log } = this.spec;
    const args = [
      `--replSet=${setName}`,
      `--bind_ip=${this.machine.address}`,
      `--port=${port}`,
      `--dbpath=${dbPath}`,
      `--wiredTigerCacheSizeGB=${cacheGb}`,
      "--quiet",
      "--nounixsocket",
    ];
    return startServer({ ...commandOn(this.machine, binary, args), log });
  }
  /** SIGKILL; resolves when it is gone. */
  async kill(): Promise<void> {
    if (this.#pid !== 0) await stopProcess(this.#pid, 5_000, "SIGKILL");
  }
  /** Sends SIGSTOP: the process keeps its connections but stops responding. */
  hang(): void {
    signal(this.#pid, "SIGSTOP");
  }
  wake(): void {
    signal(this.#pid, "SIGCONT");
  }

  /** Runs `work` on a direct connection to this member. */
  async ask<T>(work: (client: MongoClient) => Promise<T>): Promise<T> {
    const client = new MongoClient(`mongodb://${this.host}/?directConnection=true`, {
      serverSelectionTimeoutMS: 1_000,
      connectTimeoutMS: 1_000,
      socketTimeoutMS: 20_000,
    });
    try {
      return await work(client);
    } finally {
      await client.close();
    }
  }

  isPrimary(): Promise<boolean> {
    return this.ask(
      async (client) =>
        (await client.db("admin").command({ hello: 1 })).isWritablePrimary === true,
    ).catch(() => false);
  }
}

export class MongoSet {
  readonly members: readonly MongoMember[];
  readonly #name: string;
  private constructor(name: string, members: readonly MongoMember[]) {
    this.#name = name;
    this.members = members;
  }

  /** Resolves when there is a primary and every other member follows it. */
  static async start({
    dataDir,
    binDir,
    name = "rs0",
    machines,
    members: count = machines?.length ?? 3,
    hasArbiter = false,
    forTests = true,
    extra = [],
  }: MongoSetOptions): Promise<MongoSet> {
    const binary = await findMongod(binDir);
    const taken: number[] = [];
    for (let at = 0; at < count; at++) taken.push(await claimRandomPort());
    const set = new MongoSet(
      name,
      taken.map((port, at) => {
        const dbPath = join(dataDir, `mongo-${at}`);
        mkdirSync(dbPath, { recursive: true });
        const log = join(dataDir, `mongo-${at}.log`);
        return new MongoMember(
          {
            binary,
            dbPath,
            port,
            log,
            cacheGb: 0.25,
            forTests,
            setName: name,
            extra,
          },
          machines?.[at],
        );
      }),
    );
    try {
      for (const member of set.members) member.start();
      await set.#initiate(hasArbiter);
      await set.healthy();
    } catch (error) {
      await set.stop();
      throw error;
    }
    return set;
  }

  get url(): string {
    return `mongodb://${this.members.map(({ host }) => host).join(",")}/?replicaSet=${this.#name}`;
  }
  /** How a router names it. */
  get seeds(): string {
    return `${this.#name}/${this.members.map(({ host }) => host).join(",")}`;
  }

  primary(deadlineMs = READY_MS): Promise<MongoMember> {
    const find = async (): Promise<MongoMember | undefined> => {
      const answers = await Promise.all(this.members.map((member) => member.isPrimary()));
      return this.members[answers.indexOf(true)];
    };
    const message = "a primary of the replica set; see its logs";
    return waitFor(find, { deadlineMs, message, everyMs: 50 });
  }

  /** Makes the primary step down; it can't be re-elected for a minute. */
  async stepDown(): Promise<void> {
    const primary = await this.primary();
    await primary.ask((client) =>
      client.db("admin").command({ replSetStepDown: 60, secondaryCatchUpPeriodSecs: 10 }),
    );
  }

  /** Waits for a primary with all others as its secondaries. */
  async healthy(): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const primary = await this.primary();
      const status = await primary
        .ask((client) => client.db("admin").command({ replSetGetStatus: 1 }))
        .catch(() => ({ members: [] }));
      const states = (status.members as { stateStr: string }[]).map(
        ({ stateStr }) => stateStr,
      );
      const others = states.filter((state) => ["SECONDARY", "ARBITER"].includes(state));
      return others.length === this.members.length - 1 && states.includes("PRIMARY");
    };
    const message = "a complete replica set; see its logs";
    await waitFor(isComplete, { deadlineMs: READY_MS, message, everyMs: 100 });
  }

  /** Kills the members: a graceful stop would wait for clients, and the data is no longer needed. */
  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
  }

  async #initiate(hasArbiter: boolean): Promise<void> {
    const members = this.members.map(({ host }, _id) => ({
      _id,
      host,
      ...(hasArbiter &&
        _id > 0 && { priority: 0, arbiterOnly: _id === this.members.length - 1 }),
    }));
    const config = { _id: this.#name, members, settings: ELECTION_SETTINGS };
    const deadline = performance.now() + READY_MS;
    const [first] = this.members;
    for (;;) {
      try {
        await first?.ask((client) =>
          client.db("admin").command({ replSetInitiate: config }),
        );
        return;
      } catch (error) {
        if (performance.now() > deadline) throw error;
        await delay(200);
      }
    }
  }
}
