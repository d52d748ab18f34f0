/**
 * Measures what some work costs the nodes, MongoDB and RabbitMQ, from the servers' counters and the processor time of
 * all three. If the cost of an idle system has been measured, it is subtracted.
 */
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import type { MongoClient } from "mongodb";
import { typedKeys } from "#backbone/basics";
import { callManagementApi } from "#harness/servers";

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

/** The cost of one unit of work, such as one request or one event. Processor times are in milliseconds. */
export type Cost = Readonly<Record<keyof typeof COST_UNITS, number>>;

/**
 * The unit of the processor times in /proc. Linux reports them in hundredths of a second, whatever the kernel's tick
 * rate is (see USER_HZ in `man 5 proc`).
 */
const TICK_MS = 10;
/** How long to wait before reading RabbitMQ's message counts, which RabbitMQ updates only every 5 seconds. */
const STATS_DELAY_MS = 6_000;

/** Returns the milliseconds of user and system time that a process has used, including all its threads. */
export function readProcessorMs(pid: number): number {
  const text = readFileSync(`/proc/${pid}/stat`, "utf8");
  // The second field is the process name in parentheses, which may itself contain spaces and parentheses. So the line
  // is split only after the last ")".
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

  /**
   * Measures the cost of the idle system for `ms` milliseconds, so that `measure` can subtract it. No other work may
   * run meanwhile.
   */
  async measureIdle(ms: number): Promise<void> {
    this.#idlePerMs = undefined;
    // Waits until RabbitMQ has counted the messages of earlier work, so that they aren't mistaken for idle cost.
    await delay(STATS_DELAY_MS);
    const { cost, ms: elapsedMs } = await this.#measureTotal(() => delay(ms));
    this.#idlePerMs = mapCost(cost, (value) => value / elapsedMs);
  }

  /**
   * Runs `work` and measures its cost.
   * @param countUnits returns how many units, such as requests, the work has completed
   * @returns the result of `work`, and the cost of one unit
   */
  async measure<R>(
    work: () => Promise<R>,
    countUnits: (result: R) => number,
  ): Promise<{ result: R; cost: Cost }> {
    const { result, cost, ms } = await this.#measureTotal(work);
    const units = countUnits(result);
    const idleCost = this.#idlePerMs;
    return {
      result,
      cost: mapCost(
        cost,
        (value, name) => (value - (idleCost?.[name] ?? 0) * ms) / units,
      ),
    };
  }

  async #measureTotal<R>(
    work: () => Promise<R>,
  ): Promise<{ result: R; cost: Cost; ms: number }> {
    const before = await this.#readCounters();
    const startedAt = performance.now();
    const result = await work();
    await delay(STATS_DELAY_MS);
    const after = await this.#readCounters();
    return {
      result,
      cost: mapCost(after, (value, name) => value - before[name]),
      ms: performance.now() - startedAt,
    };
  }

  async #readCounters(): Promise<Cost> {
    const [status, overview, nodes] = await Promise.all([
      this.#client.db("admin").command({ serverStatus: 1 }),
      callManagementApi("GET", "/api/overview"),
      callManagementApi("GET", "/api/nodes"),
    ]);
    const { document } = status.metrics;
    const [{ os_pid }] = nodes;
    const processor = {
      "node ms": sum(this.#nodePids.map(readProcessorMs)),
      "mongod ms": readProcessorMs(Number(status.pid)),
      "RabbitMQ ms": readProcessorMs(Number(os_pid)),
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

const mapCost = (cost: Cost, change: (value: number, name: keyof Cost) => number): Cost =>
  Object.fromEntries(
    typedKeys(cost).map((name) => [name, change(cost[name], name)]),
  ) as Cost;
