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
import { buildMachineCommand, type Machine } from "./machine.ts";
import { sendSignal } from "./signals.ts";
import { waitFor } from "./waits.ts";

export interface MongoSetOptions {
  /** The folder for the members' data and logs. */
  dataDir: string;
  /** The folder in which downloaded programs, such as `mongod`, are kept. */
  binDir: string;
  /** The name of the replica set. The default is `rs0`. */
  name?: string;
  members?: number;
  /** The simulated machines on which the members run, one member on each. By default, all members run on 127.0.0.1. */
  machines?: readonly Machine[];
  /** If true, the last member is an arbiter, and only the first member can become the primary. */
  hasArbiter?: boolean;
  /** Whether each `mongod` gets the settings for tests instead of the normal ones. The default is true. */
  forTests?: boolean;
  /** Additional command-line arguments for each `mongod`. */
  extra?: readonly string[];
}

const READY_TIMEOUT_MS = 60_000;
/**
 * Shorter election timeouts, as docs/operators/deployment.md recommends. With MongoDB's defaults, replacing a hung
 * primary takes 20 s or more: both timeouts are 10 s, and the new primary's catch-up also waits for the hung member.
 */
export const ELECTION_SETTINGS = {
  electionTimeoutMillis: 5_000,
  heartbeatTimeoutSecs: 5,
  catchUpTimeoutMillis: 2_000,
};

/** One `mongod` process of the replica set. Its data is kept when it is killed, so it can be started again. */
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
    return startServer({ ...buildMachineCommand(this.machine, binary, args), log });
  }
  /** Sends SIGKILL, and resolves when the process has exited. */
  async kill(): Promise<void> {
    if (this.#pid !== 0) await stopProcess(this.#pid, 5_000, "SIGKILL");
  }
  /** Sends SIGSTOP: the process keeps its connections but stops responding. */
  hang(): void {
    sendSignal(this.#pid, "SIGSTOP");
  }
  wake(): void {
    sendSignal(this.#pid, "SIGCONT");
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

  /** Starts a replica set. Resolves when it has a primary, and all other members have joined. */
  static async start({
    dataDir,
    binDir,
    name = "rs0",
    machines,
    members: count = machines?.length ?? 3,
    hasArbiter = false,
    forTests = true,
    extra: extraArgs = [],
  }: MongoSetOptions): Promise<MongoSet> {
    const binary = await findMongod(binDir);
    const ports: number[] = [];
    for (let index = 0; index < count; index++) ports.push(await claimRandomPort());
    const set = new MongoSet(
      name,
      ports.map((port, index) => {
        const dbPath = join(dataDir, `mongo-${index}`);
        mkdirSync(dbPath, { recursive: true });
        const log = join(dataDir, `mongo-${index}.log`);
        return new MongoMember(
          {
            binary,
            dbPath,
            port,
            log,
            cacheGb: 0.25,
            forTests,
            setName: name,
            extra: extraArgs,
          },
          machines?.[index],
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
  /** The replica set's name and hosts in the format that `mongos` expects, such as `rs0/host1:27017,host2:27017`. */
  get seeds(): string {
    return `${this.#name}/${this.members.map(({ host }) => host).join(",")}`;
  }

  primary(deadlineMs = READY_TIMEOUT_MS): Promise<MongoMember> {
    const findPrimary = async (): Promise<MongoMember | undefined> => {
      const primaryFlags = await Promise.all(
        this.members.map((member) => member.isPrimary()),
      );
      return this.members[primaryFlags.indexOf(true)];
    };
    const message = "a primary of the replica set; see its logs";
    return waitFor(findPrimary, { deadlineMs, message, everyMs: 50 });
  }

  /** Makes the primary step down; it can't be re-elected for a minute. */
  async stepDown(): Promise<void> {
    const primary = await this.primary();
    await primary.ask((client) =>
      client.db("admin").command({ replSetStepDown: 60, secondaryCatchUpPeriodSecs: 10 }),
    );
  }

  /** Waits until the set has a primary, and every other member is a secondary or an arbiter. */
  async healthy(): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const primary = await this.primary();
      const status = await primary
        .ask((client) => client.db("admin").command({ replSetGetStatus: 1 }))
        .catch(() => ({ members: [] }));
      const states = (status.members as { stateStr: string }[]).map(
        ({ stateStr }) => stateStr,
      );
      const followerStates = states.filter((state) =>
        ["SECONDARY", "ARBITER"].includes(state),
      );
      return (
        followerStates.length === this.members.length - 1 && states.includes("PRIMARY")
      );
    };
    const message = "a complete replica set; see its logs";
    await waitFor(isComplete, { deadlineMs: READY_TIMEOUT_MS, message, everyMs: 100 });
  }

  /** Kills all members. A graceful stop would wait for the clients, and the data is not needed afterwards. */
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
    const deadline = performance.now() + READY_TIMEOUT_MS;
    const [firstMember] = this.members;
    for (;;) {
      try {
        await firstMember?.ask((client) =>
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
