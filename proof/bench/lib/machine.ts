/** Describes the machine for the report. */
import { existsSync, readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { MongoClient } from "mongodb";
import { management, testServers } from "../../world/servers.ts";
import { waitFor } from "../../world/waits.ts";

/** A higher load per core than our idle servers cause means that other programs use the machine. */
const BUSY_LOAD = 0.5;

/** Returns a warning if the load of the last minute was high. */
export function busyRemark(): string | undefined {
  const load = (loadavg()[0] ?? 0) / cpus().length;
  return load > BUSY_LOAD
    ? `The machine was busy when the run began: load ${load.toFixed(1)} per core.`
    : undefined;
}

/** Below this share of stolen time, a machine counts as quiet. */
const QUIET_STEAL = 0.03;

/** Linux's counters of processor time, or nothing on other systems. */
export const processorTimes = (): string =>
  existsSync("/proc/stat") ? readFileSync("/proc/stat", "utf8") : "";

/**
 * Warns if the host has given our processors to other virtual machines between two `processorTimes`. The load average
 * does not show that.
 */
export function stealNotes(before: string, after: string): string[] {
  // The first line: cpu user nice system idle iowait irq softirq steal (proc_stat(5)).
  const ticksOf = (stat: string) => stat.split(/\s+/, 9).slice(1).map(Number);
  const start = ticksOf(before);
  const ticks = ticksOf(after).map((count, at) => count - (start[at] ?? 0));
  const share = (ticks[7] ?? 0) / ticks.reduce((sum, count) => sum + count, 0);
  return share > QUIET_STEAL
    ? [`Other virtual machines took ${Math.round(share * 100)} % of the processor time.`]
    : [];
}

/** @throws Error if a server does not answer */
export async function serverVersions(): Promise<Record<string, string>> {
  const client = new MongoClient(testServers().mongoUrl);
  const { version, debug } = await client.db("admin").command({ buildInfo: 1 });
  await client.close();
  const mongodb = debug ? `${version} (debug build)` : version;
  // Right after its start, RabbitMQ may answer with 500.
  const { rabbitmq_version, erlang_version } = await waitFor(
    () => management("GET", "/api/overview").catch(() => undefined),
    { message: "RabbitMQ's overview" },
  );
  return { mongodb, rabbitmq: rabbitmq_version, erlang: erlang_version };
}
