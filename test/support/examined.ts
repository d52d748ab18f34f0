/** Measures how much MongoDB reads for a request, using the profiler on the test's databases. */
import type { Db, Document } from "mongodb";
import type { World } from "#harness/cluster";
import { listDatabases } from "#harness/databases";
import { listDataCollections, TECHNICAL_COLLECTIONS } from "#harness/history/stock";

export interface Read {
  /** The collection's name as `service.collection`. */
  readonly collection: string;
  /** The number of index keys or documents that were examined, whichever is larger. */
  readonly examined: number;
  readonly plan: string;
  readonly sorts: boolean;
  readonly command: Document;
}

const PROFILE = "system.profile";
/**
 * A collection whose reads are ignored, because the relay scans it on a timer regardless of the request. It has one
 * document per service.
 */
const OUTBOXES = "relay.services";

/**
 * Runs the requests one after the other, and returns the database reads of each. Reads by background work during a
 * request are counted for that request too.
 */
export async function profileReads(
  world: World,
  requests: readonly (() => Promise<unknown>)[],
): Promise<Read[][]> {
  const databases = await listDatabases(world.client, world.env.DB_PREFIX);
  const startTimes: number[] = [];
  let entries: Document[];
  try {
    await Promise.all(databases.map(startProfile));
    for (const request of requests) {
      startTimes.push(await nextMillisecond(world));
      await request();
    }
    startTimes.push(await nextMillisecond(world));
  } finally {
    entries = (await Promise.all(databases.map(endProfile))).flat();
  }
  const reads = requests.map((): Read[] => []);
  for (const { ts, ns, keysExamined, docsExamined, ...entry } of entries) {
    const collection = ns.slice(world.env.DB_PREFIX.length + 1);
    if (collection === OUTBOXES) continue;
    if (TECHNICAL_COLLECTIONS.test(collection.slice(collection.indexOf(".") + 1)))
      continue;
    reads[startTimes.findLastIndex((at) => at <= ts.getTime())]?.push({
      collection,
      examined: Math.max(keysExamined, docsExamined),
      plan: entry.planSummary ?? "",
      sorts: entry.hasSortStage === true,
      command: entry.originatingCommand ?? entry.command,
    });
  }
  return reads;
}

/**
 * Clears MongoDB's cached query plans. Otherwise, a plan that was chosen for less data stays in use until it performs
 * ten times worse.
 */
export async function clearPlanCaches(world: World): Promise<void> {
  for (const { dbName, collectionName } of await listDataCollections(world))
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

/**
 * Waits until the server's clock reaches the next millisecond, and returns that time. The profiler's timestamps are in
 * milliseconds, so two requests must not share a millisecond.
 */
async function nextMillisecond({ client }: World): Promise<number> {
  const now = async (): Promise<number> =>
    (await client.db("admin").command({ hello: 1 })).localTime.getTime();
  const first = await now();
  let time = first;
  while (time === first) time = await now();
  return time;
}
