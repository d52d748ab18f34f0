/**
 * Takes a backup of all databases with a given prefix, as they were at one point in time. It uses MongoDB's snapshot
 * reads, which are consistent across databases and do not block writes.
 */

import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import {
  type ClientSession,
  type MongoClient,
  MongoServerError,
  type Timestamp,
} from "mongodb";
import { messageOfError } from "#backbone/support";
import { assertNoUnfinishedRestore } from "#shared/mongo/unfinished-restore";
import { makeFolder } from "../system/make-folder.ts";
import { formatElapsed, StartError, say, warn } from "../terminal/say.ts";
import {
  type CatalogEntry,
  findDroppedCollections,
  isSameCatalog,
  readCatalog,
} from "./catalog.ts";
import { toBackupName } from "./choose.ts";
import { dumpCollection } from "./dump-collection.ts";
import { getUnfinishedName, removeUnfinished, toDiskError } from "./folder.ts";
import { HistoryWindow } from "./history-window.ts";
import {
  computeTotals,
  FORMAT_VERSION,
  listStoredFiles,
  type Manifest,
  writeManifest,
} from "./manifest.ts";
import { formatBytes, Progress } from "./progress.ts";
import { ensureFreeSpace } from "./prune.ts";

export interface BackupOptions {
  client: MongoClient;
  prefix: string;
  /** The folder that contains all backups. Each backup gets a subfolder that is named after the time of its snapshot. */
  backupsDir: string;
  /** The version of Residents, which is recorded in the backup's manifest. */
  product: string;
  /** Whether old backups may be deleted if the disk is almost full. */
  mayDelete?: boolean;
  /** Cancels the backup and deletes the files that it has written so far. */
  signal?: AbortSignal;
}

export interface Backup {
  folder: string;
  manifest: Manifest;
}

const MAX_ATTEMPTS = 5;
const RETRY_DELAY_MS = 1_000;
const SNAPSHOT_TOO_OLD = 239;
/**
 * MongoDB's error codes for a collection that was created, changed or dropped during a read: SnapshotUnavailable,
 * QueryPlanKilled and CursorNotFound.
 */
const COLLECTION_CHANGED_CODES = [246, 175, 43];

class CollectionsGoneError extends Error {}

/**
 * Writes a new backup, and returns its folder and manifest. If a change of the collections disturbs it, such as a
 * dropped collection, the backup starts again, with up to five attempts.
 * @throws StartError for a failure that the user can fix, such as a full disk
 */
export async function takeBackup(options: BackupOptions): Promise<Backup> {
  const { client, prefix, backupsDir } = options;
  await assertNoUnfinishedRestore(client, prefix);
  const unfinishedDir = join(backupsDir, getUnfinishedName());
  const historyWindow = await HistoryWindow.open(client.db("admin"));
  try {
    removeUnfinished(backupsDir);
    makeFolder(backupsDir);
    ensureFreeSpace(backupsDir, unfinishedDir, options.mayDelete ?? false);
    for (let attempt = 1; ; attempt++) {
      try {
        makeFolder(unfinishedDir);
        return await dumpAll(options, unfinishedDir);
      } catch (error) {
        rmSync(unfinishedDir, { recursive: true, force: true });
        if (attempt === MAX_ATTEMPTS || !isCollectionChange(error))
          throw toUserError(error, backupsDir, historyWindow);
        warn(
          `collections have changed during the backup (${messageOfError(error)}); starting again`,
        );
        await delay(RETRY_DELAY_MS);
      }
    }
  } finally {
    await historyWindow.close();
  }
}

const isCollectionChange = (error: unknown): boolean =>
  error instanceof CollectionsGoneError ||
  (error instanceof MongoServerError &&
    COLLECTION_CHANGED_CODES.includes(Number(error.code)));

function toUserError(
  error: unknown,
  backupsDir: string,
  { limitSeconds }: HistoryWindow,
): unknown {
  if (error instanceof MongoServerError && error.code === SNAPSHOT_TOO_OLD)
    return new StartError(
      `MongoDB no longer has the snapshot for this backup (it keeps ${limitSeconds ?? "too few"} s)`,
      "give the user the role hostManager, or increase minSnapshotHistoryWindowInSeconds (in a sharded cluster, on every shard)",
    );
  return toDiskError(error, backupsDir) ?? error;
}

async function dumpAll(options: BackupOptions, unfinishedDir: string): Promise<Backup> {
  const { client, prefix, backupsDir, product } = options;
  const startedAt = performance.now();
  const session = client.startSession({ snapshot: true });
  try {
    const { catalog, clusterTime } = await openSnapshot(client, prefix, session);
    const at = new Date(clusterTime.t * 1_000).toISOString();
    say(`backup: ${catalog.length} collections of ${prefix}_* as of ${at}`);
    const services = await dumpServices(options, session, catalog, unfinishedDir);
    const droppedNames = await findDroppedCollections(client, prefix, catalog);
    if (droppedNames.length > 0)
      throw new CollectionsGoneError(`${droppedNames.join(", ")} dropped`);
    const { version } = await client.db("admin").command({ buildInfo: 1 });
    const manifest: Manifest = {
      format: FORMAT_VERSION,
      product,
      mongodb: version,
      prefix,
      at,
      clusterTime: { t: clusterTime.t, i: clusterTime.i },
      took: Math.round(performance.now() - startedAt) / 1_000,
      services,
    };
    writeManifest(unfinishedDir, manifest);
    const folder = join(backupsDir, toBackupName(at));
    renameSync(unfinishedDir, folder);
    const { documents, bytes, storedBytes } = computeTotals(
      listStoredFiles(Object.values(services).flat()),
    );
    say(
      `backup: ${documents} documents, ${formatBytes(bytes)} in ${formatBytes(storedBytes)}, ${formatElapsed(startedAt)}: ${folder}`,
    );
    return { folder, manifest };
  } finally {
    await session.endSession();
  }
}

/**
 * Opens the backup's snapshot, and returns the snapshot's time and its list of collections. The session's first read
 * determines the snapshot's time. MongoDB can't list collections as of a snapshot, so the list is read before and after
 * that first read, and the function throws if the two lists differ.
 */
async function openSnapshot(client: MongoClient, prefix: string, session: ClientSession) {
  const catalog = await readCatalog(client, prefix);
  const [firstCollection] = catalog;
  if (!firstCollection)
    throw new StartError(
      `MongoDB has no databases with the prefix ${prefix}`,
      "check MONGO_URL and DB_PREFIX",
    );
  const findCommand = { find: firstCollection.name, limit: 1 };
  const { cursor } = await client
    .db(`${prefix}_${firstCollection.service}`)
    .command(findCommand, { session });
  const clusterTime: Timestamp = cursor.atClusterTime;
  if (!isSameCatalog(catalog, await readCatalog(client, prefix)))
    throw new CollectionsGoneError("collections or indexes are being created");
  return { catalog, clusterTime };
}

async function dumpServices(
  { client, prefix, backupsDir, mayDelete = false, signal }: BackupOptions,
  session: ClientSession,
  catalog: readonly CatalogEntry[],
  folder: string,
): Promise<Manifest["services"]> {
  const progress = new Progress("backup", await loadDataSize(client, prefix, catalog));
  const services: Manifest["services"] = {};
  for (const { service, name, options, indexes } of catalog) {
    makeFolder(join(folder, service));
    const documents = client
      .db(`${prefix}_${service}`)
      .collection(name)
      .find({}, { session, raw: true, readPreference: "primary", hint: { $natural: 1 } });
    const path = `${service}/${encodeURIComponent(name)}`;
    const onRead = (bytes: number): void => {
      signal?.throwIfAborted();
      ensureFreeSpace(backupsDir, folder, mayDelete);
      progress.add(bytes, `${service}/${name}`);
    };
    const files = await dumpCollection(documents, { folder, name: path, onRead });
    services[service] ??= [];
    services[service].push({ name, options, indexes, files });
  }
  return services;
}

async function loadDataSize(
  client: MongoClient,
  prefix: string,
  catalog: readonly CatalogEntry[],
): Promise<number> {
  const services = [...new Set(catalog.map(({ service }) => service))];
  const stats = await Promise.all(
    services.map((service) => client.db(`${prefix}_${service}`).stats()),
  );
  return stats.reduce((sum, { dataSize }) => sum + Number(dataSize), 0);
}
