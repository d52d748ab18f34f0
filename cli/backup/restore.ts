/**
 * Restores databases from a backup. Existing data are replaced only on request. An interrupted restore is recorded
 * (`services/shared/mongo/unfinished-restore.ts`), prevents nodes from starting, and continues when it is run again.
 */
import { join } from "node:path";
import type { Db, MongoClient } from "mongodb";
import pLimit from "p-limit";
import { FORGET_TOKEN_UPDATE, LEASE_ID, type LeaseDoc } from "#backbone/operations";
import {
  type UnfinishedRestore,
  unfinishedRestores,
} from "#shared/mongo/unfinished-restore";
import { skipPositions } from "../../services/stream/repository.ts";
import { findPauses } from "../installation/find-pauses.ts";
import { StartError, say, seconds } from "../terminal/say.ts";
import { collectionsOf } from "./catalog.ts";
import { loadFile } from "./load-collection.ts";
import { printLosses } from "./losses.ts";
import { filesOf, type Manifest, type StoredCollection, sumOf } from "./manifest.ts";
import { protectNumbers, readIssuedNumbers } from "./numbers.ts";
import { describePauseChanges } from "./pauses.ts";
import { deleteOnceMore, leftSince } from "./people.ts";
import { megabytes, Progress } from "./progress.ts";

export interface RestoreOptions {
  client: MongoClient;
  prefix: string;
  /** Folder of the backup. */
  folder: string;
  manifest: Manifest;
  /** Services to restore. */
  services: readonly string[];
  /** Existing data may be deleted. */
  replace: boolean;
  /** See `numbers.ts`. */
  skipNumbers?: number | undefined;
  /** Remaining steps before any node may start. Repeated after an interruption. */
  lastly: () => Promise<void>;
}

/** Number of simultaneous collections. Most are small, and creating one waits for the disk. */
const AT_ONCE = 8;
const DURABLE = { writeConcern: { w: "majority", journal: true } } as const;

/**
 * The files must be verified first (`verify.ts`).
 * @returns what has become of the pauses, in sentences
 * @throws StartError
 */
export async function restoreServices(options: RestoreOptions): Promise<string[]> {
  const { client, prefix, manifest, services } = options;
  const since = performance.now();
  const marks = unfinishedRestores(client, prefix);
  const { done, left, numbers, pauses = [] } = await begin(options);
  const files = filesOf(services.flatMap((service) => manifest.services[service] ?? []));
  const { documents, bytes } = sumOf(files);
  const progress = new Progress("restore", bytes);
  for (const service of services.filter((name) => !done.includes(name))) {
    await restoreService(options, service, progress);
    await marks.updateOne({ _id: "restore" }, { $addToSet: { done: service } }, DURABLE);
  }
  if (services.includes("relay")) await forgetPlace(client, prefix);
  if (services.includes("stream")) await skipPositions(client.db(`${prefix}_stream`));
  await protectNumbers(options, numbers, new Date());
  if (left.length > 0) {
    await deleteOnceMore(client, prefix, left);
    say(
      `${left.length} accounts were deleted after the backup; the next start deletes them again`,
    );
  }
  await options.lastly();
  await marks.drop(DURABLE);
  say(
    `restore: ${documents} documents, ${megabytes(bytes)}, ${seconds(since)}: ${services.join(", ")}`,
  );
  return services.includes("relay")
    ? describePauseChanges(pauses, await findPauses(options))
    : [];
}

/**
 * Deletes the relay's resume token. MongoDB still has the replaced history, and the relay would publish everything
 * written since the backup. Without a token it starts at the present, and finds waiting events in the outboxes.
 */
const forgetPlace = async (client: MongoClient, prefix: string): Promise<void> =>
  void (await client
    .db(`${prefix}_relay`)
    .collection<LeaseDoc>("leases")
    .updateOne({ _id: LEASE_ID }, FORGET_TOKEN_UPDATE, DURABLE));

/** @returns the remaining work, including services restored by an interrupted run */
async function begin(options: RestoreOptions): Promise<UnfinishedRestore> {
  const { client, prefix, manifest, services, replace } = options;
  const marks = unfinishedRestores(client, prefix);
  const mine: UnfinishedRestore = {
    _id: "restore",
    at: manifest.at,
    services: [...services],
    done: [],
    left: services.includes("iam")
      ? await leftSince(client, prefix, new Date(manifest.at))
      : [],
  };
  const cut = await marks.findOne();
  if (cut && isSame(cut, mine)) {
    say(
      `continuing an interrupted restore; ${cut.done.length} services are already restored`,
    );
    return cut;
  }
  const begun = cut?.services ?? [];
  const left = begun.filter((name) => !services.includes(name));
  if (left.length > 0)
    throw new StartError(
      `A restore of ${cut?.at} was interrupted, and ${left.join(", ")} would stay partly restored`,
      "run that one again, or restore everything",
    );
  // Data left by an interrupted restore may be deleted.
  const kept = services.filter((name) => !begun.includes(name));
  if (!replace) await refuseData(client, prefix, kept);
  mine.left = [...new Set([...mine.left, ...(cut?.left ?? [])])];
  mine.numbers = cut?.numbers ?? (await readIssuedNumbers(options));
  mine.pauses = cut?.pauses ?? (await findPauses(options));
  await printLosses(options, services, new Date(manifest.at));
  await marks.replaceOne({ _id: "restore" }, mine, { upsert: true, ...DURABLE });
  return mine;
}

const isSame = (a: UnfinishedRestore, b: UnfinishedRestore): boolean =>
  a.at === b.at && a.services.join() === b.services.join();

async function refuseData(
  client: MongoClient,
  prefix: string,
  services: readonly string[],
): Promise<void> {
  const full: string[] = [];
  for (const service of services) {
    const db = client.db(`${prefix}_${service}`);
    for (const { name } of await collectionsOf(db))
      if (await db.collection(name).findOne({}, { projection: { _id: 1 } })) {
        full.push(db.databaseName);
        break;
      }
  }
  if (full.length > 0)
    throw new StartError(
      `The databases of ${full.join(", ")} contain data; nothing was restored`,
      "delete them with --replace, or set another DB_PREFIX or MONGO_URL",
    );
}

async function restoreService(
  { client, prefix, folder, manifest }: RestoreOptions,
  service: string,
  progress: Progress,
): Promise<void> {
  const db = client.db(`${prefix}_${service}`);
  const there = await collectionsOf(db);
  await Promise.all(there.map(({ name }) => db.dropCollection(name)));
  const collections = manifest.services[service] ?? [];
  await pLimit(AT_ONCE).map(collections, (collection) =>
    restoreCollection(db, folder, collection, (bytes) =>
      progress.add(bytes, `${service}/${collection.name}`),
    ),
  );
}

async function restoreCollection(
  db: Db,
  folder: string,
  { name, options, indexes, files }: StoredCollection,
  onWritten: (bytes: number) => void,
): Promise<void> {
  const collection = await db.createCollection(name, options);
  for (const { path, documents } of files) {
    const loaded = await loadFile(join(folder, path), collection, onWritten);
    if (loaded !== documents)
      throw new Error(`${path} contains ${loaded} documents instead of ${documents}.`);
  }
  // Created after the documents, because building an index once is faster than updating it.
  const own = indexes.filter((index) => index.name !== "_id_");
  if (own.length > 0) await db.command({ createIndexes: name, indexes: own });
}
