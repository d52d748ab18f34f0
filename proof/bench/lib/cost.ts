/**
 * Measures what work costs the servers, using their own counters and their processor time. The cost of the idle
 * product over the same time is subtracted.
 */
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import type { MongoClient } from "mongodb";
import { namesOf } from "#backbone/basics";
import { management } from "../../world/servers.ts";

export const COST_UNITS = {
  inserted: "documents",
  updated: "documents",
  deleted: "documents",
  transactions: "",
  commands: "",
  messages: "published",
  "node ms": "",
  "mongod ms": "",
  "RabbitMQ ms": "",
  "processor ms": "",
} as const;

/** The cost of one unit of work (a ticket). Processor time is in milliseconds. */
export type Cost = Readonly<Record<keyof typeof COST_UNITS, number>>;

/** Linux counts processor time in hundredths of a second, whatever the kernel's own clock (`man 5 proc`, USER_HZ). */
const TICK_MS = 10;
/** RabbitMQ collects its counts every 5 s. */
const COUNTED_AFTER_MS = 6_000;

/** Returns the user and system time of a process, including all its threads. */
export function processorMs(pid: number): number {
  const text = readFileSync(`/proc/${pid}/stat`, "utf8");
  // The name may hold spaces and parentheses: the third field follows the last one.
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
}

export class CostMeter {
  readonly #client: MongoClient;
  readonly #nodePids: readonly number[];
  #idlePerMs: Cost | undefined;

  constructor(client: MongoClient, ...nodePids: readonly number[]) {
    this.#client = client;
    this.#nodePids = nodePids;
  }

  /** Measures the idle cost, which is subtracted later. No work may run meanwhile. */
  async idle(ms: number): Promise<void> {
    this.#idlePerMs = undefined;
    // The messages of earlier work must not count as idle ones.
    await delay(COUNTED_AFTER_MS);
    const { cost, ms: took } = await this.#around(() => delay(ms));
    this.#idlePerMs = each(cost, (value) => value / took);
  }

  /** @returns the result of `work`, and what one of its units cost */
  async of<R>(
    work: () => Promise<R>,
    unitsOf: (result: R) => number,
  ): Promise<{ result: R; cost: Cost }> {
    const { result, cost, ms } = await this.#around(work);
    const units = unitsOf(result);
    const idle = this.#idlePerMs;
    return {
      result,
      cost: each(cost, (value, name) => (value - (idle?.[name] ?? 0) * ms) / units),
    };
  }

  async #around<R>(
    work: () => Promise<R>,
  ): Promise<{ result: R; cost: Cost; ms: number }> {
    const before = await this.#read();
    const since = performance.now();
    const result = await work();
    await delay(COUNTED_AFTER_MS);
    const after = await this.#read();
    return {
      result,
      cost: each(after, (value, name) => value - before[name]),
      ms: performance.now() - since,
    };
  }

  async #read(): Promise<Cost> {
    const [status, overview, nodes] = await Promise.all([
      this.#client.db("admin").command({ serverStatus: 1 }),
      management("GET", "/api/overview"),
      management("GET", "/api/nodes"),
    ]);
    const { document } = status.metrics;
    const [{ os_pid }] = nodes;
    const processor = {
      "node ms": sum(this.#nodePids.map(processorMs)),
      "mongod ms": processorMs(Number(status.pid)),
      "RabbitMQ ms": processorMs(Number(os_pid)),
    };
    return {
      inserted: Number(document.inserted),
      updated: Number(document.updated),
      deleted: Number(document.deleted),
      transactions: Number(status.transactions.totalCommitted),
      commands: sum(Object.values(status.opcounters).map(Number)),
      messages: Number(overview.message_stats?.publish ?? 0),
      ...processor,
      "processor ms": sum(Object.values(processor)),
    };
  }
}

const sum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0);

const each = (cost: Cost, change: (value: number, name: keyof Cost) => number): Cost =>
  Object.fromEntries(
    namesOf(cost).map((name) => [name, change(cost[name], name)]),
  ) as Cost;
