/** Measures what work costs MongoDB in each service's database, using the oplog and the profiler. */
import type { Db } from "mongodb";
import { OUTBOX } from "#backbone/operations";
import type { World } from "../../world/cluster.ts";
import type { Figures } from "./bench.ts";
import { operationTime, type Step, writtenSince } from "./by-hand.ts";

/** These units add to COST_UNITS. Commits and the journal belong to no database, so their time is not included. */
export const SERVICE_UNITS = { "index keys": "", "mongod ms in commands": "" };

const PROFILE = "system.profile";
/** The default of 1 MB would keep only the last second. */
const PROFILE_BYTES = 100 * 1024 ** 2;

/** @param work returns its number of units (tickets) @returns the figures of one unit, by service */
export async function costByService(
  { client, env }: World,
  services: readonly string[],
  work: () => Promise<number>,
): Promise<Record<string, Figures>> {
  const databases = new Map(
    services.map((name) => [name, client.db(`${env.DB_PREFIX}_${name}`)]),
  );
  const setProfiler = (level: "all" | "off") =>
    Promise.all(databases.values().map((db) => db.setProfilingLevel(level)));
  for (const db of databases.values())
    await db.createCollection(PROFILE, { capped: true, size: PROFILE_BYTES });
  await setProfiler("all");
  const since = await operationTime(client);
  const units = await work().finally(() => setProfiler("off"));
  const steps = await writtenSince(client, env.DB_PREFIX, since);
  const costs: Record<string, Figures> = {};
  for (const [service, db] of databases) {
    const totals = Object.entries({ ...written(db, steps), ...(await profiled(db)) });
    costs[service] = Object.fromEntries(
      totals.map(([name, total]) => [name, total / units]),
    );
  }
  return costs;
}

function written({ databaseName }: Db, steps: readonly Step[]): Figures {
  const own = steps.filter(({ writes }) => writes[0]?.ns.startsWith(`${databaseName}.`));
  const { i = [], u = [] } = Object.groupBy(
    own.flatMap(({ writes }) => writes),
    ({ op }) => op,
  );
  return {
    inserted: i.length,
    updated: u.length,
    transactions: own.filter(({ isTransaction }) => isTransaction).length,
    messages: i.filter(({ ns }) => ns.endsWith(`.${OUTBOX}`)).length,
  };
}

/** The profiler reports processor time since MongoDB 6.3. */
async function profiled(db: Db): Promise<Figures> {
  const sums = {
    commands: { $sum: 1 },
    "index keys": { $sum: "$keysInserted" },
    "mongod ms in commands": { $sum: { $divide: ["$cpuNanos", 1e6] } },
  };
  const totals = db
    .collection(PROFILE, { readConcern: { level: "local" } })
    .aggregate<Figures>([{ $group: { _id: null, ...sums } }, { $unset: "_id" }]);
  return (await totals.next()) ?? {};
}
