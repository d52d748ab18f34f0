/** Describes the machine for the report. */
import { cpus, loadavg } from "node:os";
import { MongoClient } from "mongodb";
import { management, testServers } from "../../world/servers.ts";

/** A higher load per core than our idle servers cause means that other programs use the machine. */
const BUSY_LOAD = 0.5;

/** Returns a warning if the load of the last minute was high. */
export function busyRemark(): string | undefined {
  const load = (loadavg()[0] ?? 0) / cpus().length;
  return load > BUSY_LOAD
    ? `The machine was busy when the run began: load ${load.toFixed(1)} per core.`
    : undefined;
}

/** @throws Error if a server does not answer */
export async function serverVersions(): Promise<Record<string, string>> {
  const client = new MongoClient(testServers().mongoUrl);
  const { version: mongodb } = await client.db("admin").command({ buildInfo: 1 });
  await client.close();
  const { rabbitmq_version, erlang_version } = await management("GET", "/api/overview");
  return { mongodb, rabbitmq: rabbitmq_version, erlang: erlang_version };
}
