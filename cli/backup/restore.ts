/**
 * Restores databases from a backup. Existing data are replaced only on request. The progress is recorded in MongoDB, so
 * that an interrupted restore keeps the nodes from starting, and continues when it is run again.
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
import { formatElapsed, StartError, say } from "../terminal/say.ts";
import { listCollections } from "./catalog.ts";
import { findUsersDeletedSince, scheduleAccountDeletions } from "./deleted-accounts.ts";
import { loadFile } from "./load-collection.ts";
import { printLosses } from "./losses.ts";
import {
  computeTotals,
  listStoredFiles,
  type Manifest,
  type StoredCollection,
} from "./manifest.ts";
import { preventNumberReuse, readIssuedNumbers } from "./numbers.ts";
import { describePauseChanges } from "./pauses.ts";
import { formatBytes, Progress } from "./progress.ts";

export interface RestoreOptions {
  client: MongoClient;
  prefix: string;
  /** The folder of the backup. */
  folder: string;
  manifest: Manifest;
  /** The names of the services whose databases are restored. */
  services: readonly string[];
  /** Whether existing data may be deleted. If false, the restore fails when a database contains data. */
  replace: boolean;
  /** How many invoice and ticket numbers to skip, so that numbers issued after the backup are not used again. */
  skipNumbers?: number | undefined;
  /**
   * Runs after the data are restored, and before any node may start. It runs again if the restore is interrupted and
   * repeated.
   */
  beforeFinish: () => Promise<void>;
}

/**
 * The number of collections that are restored at the same time. Concurrency helps because most collections are small,
 * and creating each one waits for the disk.
 */
const COLLECTION_CONCURRENCY = 8;
const DURABLE = { writeConcern: { w: "majority", journal: true } } as const;

/**
 * Restores the services' databases from a backup. The caller must have checked the backup's files with `verifyFiles`.
 * @returns sentences for the operator that say which pauses of services or jobs the restore has ended, kept or brought
 * back
 * @throws StartError if existing data or another interrupted restore are in the way
 */
export async function restoreServices(options: RestoreOptions): Promise<string[]> {
  const { client, prefix, manifest, services } = options;
  const startedAt = performance.now();
  const restoreRecords = unfinishedRestores(client, prefix);
  const {
    done,
    left: deletedUserIds,
    numbers,
    pauses = [],
  } = await beginOrResume(options);
  const files = listStoredFiles(
    services.flatMap((service) => manifest.services[service] ?? []),
  );
  const { documents, bytes } = computeTotals(files);
  const progress = new Progress("restore", bytes);
  for (const service of services.filter((name) => !done.includes(name))) {
    await restoreService(options, service, progress);
    await restoreRecords.updateOne(
      { _id: "restore" },
      { $addToSet: { done: service } },
      DURABLE,
    );
  }
  if (services.includes("relay")) await deleteResumeToken(client, prefix);
  if (services.includes("stream")) await skipPositions(client.db(`${prefix}_stream`));
  await preventNumberReuse(options, numbers, new Date());
  if (deletedUserIds.length > 0) {
    await scheduleAccountDeletions(client, prefix, deletedUserIds);
    say(
      `${deletedUserIds.length} accounts were deleted after the backup; the next start deletes them again`,
    );
  }
  await options.beforeFinish();
  await restoreRecords.drop(DURABLE);
  say(
    `restore: ${documents} documents, ${formatBytes(bytes)}, ${formatElapsed(startedAt)}: ${services.join(", ")}`,
  );
  return services.includes("relay")
    ? describePauseChanges(pauses, await findPauses(options))
    : [];
}

/**
 * Deletes the resume token of the change stream with which the relay (the outbox publisher) watches MongoDB. The oplog
 * still has the changes made after the backup, so with the restored token the relay would publish their events again.
 * Without a token, the relay starts at the current time and finds unpublished events by scanning the outboxes.
 */
const deleteResumeToken = async (client: MongoClient, prefix: string): Promise<void> =>
  void (await client
    .db(`${prefix}_relay`)
    .collection<LeaseDoc>("leases")
    .updateOne({ _id: LEASE_ID }, FORGET_TOKEN_UPDATE, DURABLE));

/**
 * Records the start of this restore in MongoDB, and returns that record. If the same restore was interrupted earlier,
 * returns the existing record, whose `done` lists the services that are already restored.
 */
async function beginOrResume(options: RestoreOptions): Promise<UnfinishedRestore> {
  const { client, prefix, manifest, services, replace } = options;
  const restoreRecords = unfinishedRestores(client, prefix);
  const record: UnfinishedRestore = {
    _id: "restore",
    at: manifest.at,
    services: [...services],
    done: [],
    left: services.includes("iam")
      ? await findUsersDeletedSince(client, prefix, new Date(manifest.at))
      : [],
  };
  const interruptedRestore = await restoreRecords.findOne();
  if (interruptedRestore && isSameRestore(interruptedRestore, record)) {
    say(
      `continuing an interrupted restore; ${interruptedRestore.done.length} services are already restored`,
    );
    return interruptedRestore;
  }
  const interruptedServices = interruptedRestore?.services ?? [];
  const omittedServices = interruptedServices.filter((name) => !services.includes(name));
  if (omittedServices.length > 0)
    throw new StartError(
      `A restore of ${interruptedRestore?.at} was interrupted, and ${omittedServices.join(", ")} would stay partly restored`,
      "run that one again, or restore everything",
    );
  // Databases that an interrupted restore was writing to may be overwritten without `--replace`, so only the other
  // databases must be empty.
  const untouchedServices = services.filter(
    (name) => !interruptedServices.includes(name),
  );
  if (!replace) await assertDatabasesEmpty(client, prefix, untouchedServices);
  record.left = [...new Set([...record.left, ...(interruptedRestore?.left ?? [])])];
  record.numbers = interruptedRestore?.numbers ?? (await readIssuedNumbers(options));
  record.pauses = interruptedRestore?.pauses ?? (await findPauses(options));
  await printLosses(options, services, new Date(manifest.at));
  await restoreRecords.replaceOne({ _id: "restore" }, record, {
    upsert: true,
    ...DURABLE,
  });
  return record;
}

const isSameRestore = (a: UnfinishedRestore, b: UnfinishedRestore): boolean =>
  a.at === b.at && a.services.join() === b.services.join();

async function assertDatabasesEmpty(
  client: MongoClient,
  prefix: string,
  services: readonly string[],
): Promise<void> {
  const nonEmptyDatabases: string[] = [];
  for (const service of services) {
    const db = client.db(`${prefix}_${service}`);
    for (const { name } of await listCollections(db))
      if (await db.collection(name).findOne({}, { projection: { _id: 1 } })) {
        nonEmptyDatabases.push(db.databaseName);
        break;
      }
  }
  if (nonEmptyDatabases.length > 0)
    throw new StartError(
      `The databases of ${nonEmptyDatabases.join(", ")} contain data; nothing was restored`,
      "delete them with --replace, or set another DB_PREFIX or MONGO_URL",
    );
}

async function restoreService(
  { client, prefix, folder, manifest }: RestoreOptions,
  service: string,
  progress: Progress,
): Promise<void> {
  const db = client.db(`${prefix}_${service}`);
  const existingCollections = await listCollections(db);
  await Promise.all(existingCollections.map(({ name }) => db.dropCollection(name)));
  const collections = manifest.services[service] ?? [];
  await pLimit(COLLECTION_CONCURRENCY).map(collections, (collection) =>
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
    const loadedCount = await loadFile(join(folder, path), collection, onWritten);
    if (loadedCount !== documents)
      throw new Error(
        `${path} contains ${loadedCount} documents instead of ${documents}.`,
      );
  }
  // The indexes are created after the documents are loaded, because building an index once is faster than updating it
  // for each insert.
  const secondaryIndexes = indexes.filter((index) => index.name !== "_id_");
  if (secondaryIndexes.length > 0)
    await db.command({ createIndexes: name, indexes: secondaryIndexes });
}
