/** Collects facts about the machine for the benchmark report: its load, and the versions of MongoDB and RabbitMQ. */
import { existsSync, readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { MongoClient } from "mongodb";
import { callManagementApi, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";

/**
 * The highest load average per core that our idle servers can explain. A higher load means that other programs are
 * using the machine.
 */
const MAX_IDLE_LOAD = 0.5;

/** Returns a warning for the report if the load average of the last minute was high, and otherwise undefined. */
export function warnIfBusy(): string | undefined {
  const load = (loadavg()[0] ?? 0) / cpus().length;
  return load > MAX_IDLE_LOAD
    ? `The machine was busy when the run began: load ${load.toFixed(1)} per core.`
    : undefined;
}

const MAX_QUIET_WAIT_SECONDS = 300;

/** Waits up to five minutes for the load to fall, which takes a while even after a busy program has ended. */
export async function waitUntilQuiet(): Promise<void> {
  if (warnIfBusy())
    console.log("Waiting up to five minutes for the machine to be quiet.");
  for (let waited = 0; waited < MAX_QUIET_WAIT_SECONDS && warnIfBusy(); waited++)
    await delay(1_000);
}

/**
 * The report gets a warning if other virtual machines have taken more than this share of the processor time ("steal
 * time").
 */
const MAX_STEAL_SHARE = 0.03;

/** Returns the text of /proc/stat, which has Linux's counters of processor time. Returns "" on other systems. */
export const readProcStat = (): string =>
  existsSync("/proc/stat") ? readFileSync("/proc/stat", "utf8") : "";

/**
 * Returns a warning if the host has given much of our processor time to other virtual machines, which the load average
 * doesn't show. `before` and `after` are the texts of /proc/stat before and after a benchmark.
 */
export function buildStealWarnings(before: string, after: string): string[] {
  // The first line of /proc/stat has the columns "cpu user nice system idle iowait irq softirq steal" (see
  // proc_stat(5)).
  const parseTicks = (stat: string) => stat.split(/\s+/, 9).slice(1).map(Number);
  const start = parseTicks(before);
  const ticks = parseTicks(after).map((count, index) => count - (start[index] ?? 0));
  const share = (ticks[7] ?? 0) / ticks.reduce((sum, count) => sum + count, 0);
  return share > MAX_STEAL_SHARE
    ? [`Other virtual machines took ${Math.round(share * 100)} % of the processor time.`]
    : [];
}

/**
 * Returns the versions of MongoDB, RabbitMQ and Erlang.
 * @throws Error if a server does not respond
 */
export async function loadServerVersions(): Promise<Record<string, string>> {
  const client = new MongoClient(testServers().mongoUrl);
  const { version, debug } = await client.db("admin").command({ buildInfo: 1 });
  await client.close();
  const mongodb = debug ? `${version} (debug build)` : version;
  // The request is retried, because RabbitMQ may respond with status 500 just after it has started.
  const { rabbitmq_version, erlang_version } = await waitFor(
    () => callManagementApi("GET", "/api/overview").catch(() => undefined),
    { message: "RabbitMQ's overview" },
  );
  return { mongodb, rabbitmq: rabbitmq_version, erlang: erlang_version };
}
