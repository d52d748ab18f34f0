/** What MongoDB reads for a request, from the profiler of the world's own databases. */
import type { Db, Document } from "mongodb";
import type { World } from "../../proof/world/cluster.ts";
import { databasesOf } from "../../proof/world/databases.ts";
import { collectionsOf, MACHINERY } from "../../proof/world/history/stock.ts";

export interface Read {
  /** `service.collection` */
  readonly collection: string;
  /** Index keys or documents, whichever are more. */
  readonly examined: number;
  readonly plan: string;
  readonly sorts: boolean;
  readonly command: Document;
}

const PROFILE = "system.profile";
/** Read whole on the relay's timer, whichever request runs: one document a service. */
const OUTBOXES = "relay.services";

/**
 * Runs the requests one after the other. What the product reads meanwhile by itself is counted too.
 * @returns the reads of each
 */
export async function readsOf(
  world: World,
  requests: readonly (() => Promise<unknown>)[],
): Promise<Read[][]> {
  const databases = await databasesOf(world.client, world.env.DB_PREFIX);
  const begins: number[] = [];
  let entries: Document[];
  try {
    await Promise.all(databases.map(startProfile));
    for (const request of requests) {
      begins.push(await nextMillisecond(world));
      await request();
    }
    begins.push(await nextMillisecond(world));
  } finally {
    entries = (await Promise.all(databases.map(endProfile))).flat();
  }
  const reads = requests.map((): Read[] => []);
  for (const { ts, ns, keysExamined, docsExamined, ...entry } of entries) {
    const collection = ns.slice(world.env.DB_PREFIX.length + 1);
    if (collection === OUTBOXES) continue;
    if (MACHINERY.test(collection.slice(collection.indexOf(".") + 1))) continue;
    reads[begins.findLastIndex((at) => at <= ts.getTime())]?.push({
      collection,
      examined: Math.max(keysExamined, docsExamined),
      plan: entry.planSummary ?? "",
      sorts: entry.hasSortStage === true,
      command: entry.originatingCommand ?? entry.command,
    });
  }
  return reads;
}

/** Plans that were chosen for less data would otherwise stay until they are ten times worse. */
export async function forgetPlans(world: World): Promise<void> {
  for (const { dbName, collectionName } of await collectionsOf(world))
    await world.client.db(dbName).command({ planCacheClear: collectionName });
}

async function startProfile(db: Db): Promise<void> {
  await db.createCollection(PROFILE, { capped: true, size: 256 * 1024 * 1024 });
  await db.command({ profile: 2 });
}

async function endProfile(db: Db): Promise<Document[]> {
  await db.command({ profile: 0 });
  const entries = await db
    .collection(PROFILE, { readConcern: { level: "local" } })
    .find({ keysExamined: { $exists: true } }, { projection: { execStats: 0, locks: 0 } })
    .toArray();
  await db.dropCollection(PROFILE);
  return entries;
}

/** The profiler's times are the server's, in milliseconds. Two requests must not share one. */
async function nextMillisecond({ client }: World): Promise<number> {
  const now = async (): Promise<number> =>
    (await client.db("admin").command({ hello: 1 })).localTime.getTime();
  const first = await now();
  let time = first;
  while (time === first) time = await now();
  return time;
}
