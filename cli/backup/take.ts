/**
 * Creates a backup of all databases with a prefix as of one moment. Snapshot reads with the same cluster time are
 * consistent across databases and do not block writes.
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
import { refuseHalfRestored } from "#shared/mongo/unfinished-restore";
import { makeFolder } from "../system/make-folder.ts";
import { StartError, say, seconds, warn } from "../terminal/say.ts";
import { type CatalogEntry, goneSince, isSameCatalog, readCatalog } from "./catalog.ts";
import { nameOf } from "./choose.ts";
import { dumpCollection } from "./dump-collection.ts";
import { diskFault, removeUnfinished, unfinishedName } from "./folder.ts";
import { HistoryWindow } from "./history-window.ts";
import { FORMAT, filesOf, type Manifest, sumOf, writeManifest } from "./manifest.ts";
import { megabytes, Progress } from "./progress.ts";
import { keepReserve } from "./prune.ts";

export interface BackupOptions {
  client: MongoClient;
  prefix: string;
  /** Folder for the backups. Each gets a subfolder named after its moment. */
  to: string;
  /** Version of the program. */
  product: string;
  /** Old backups may be deleted to make room. */
  mayDelete?: boolean;
  /** Aborting deletes the incomplete backup. */
  signal?: AbortSignal;
}

export interface Backup {
  folder: string;
  manifest: Manifest;
}

const ATTEMPTS = 5;
const AGAIN_MS = 1_000;
const SNAPSHOT_TOO_OLD = 239;
/** A collection was created, changed or dropped: SnapshotUnavailable, QueryPlanKilled, CursorNotFound. */
const MOVED = [246, 175, 43];

class CollectionsGoneError extends Error {}

/** @throws StartError */
export async function takeBackup(options: BackupOptions): Promise<Backup> {
  const { client, prefix, to } = options;
  await refuseHalfRestored(client, prefix);
  const unfinished = join(to, unfinishedName());
  const window = await HistoryWindow.open(client.db("admin"));
  try {
    removeUnfinished(to);
    makeFolder(to);
    keepReserve(to, unfinished, options.mayDelete ?? false);
    for (let attempt = 1; ; attempt++) {
      try {
        makeFolder(unfinished);
        return await dumpAll(options, unfinished);
      } catch (error) {
        rmSync(unfinished, { recursive: true, force: true });
        if (attempt === ATTEMPTS || !isMoved(error)) throw told(error, to, window);
        warn(
          `collections have changed during the backup (${messageOf(error)}); starting again`,
        );
        await delay(AGAIN_MS);
      }
    }
  } finally {
    await window.close();
  }
}

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

const isMoved = (error: unknown): boolean =>
  error instanceof CollectionsGoneError ||
  (error instanceof MongoServerError && MOVED.includes(Number(error.code)));

function told(error: unknown, to: string, { limit }: HistoryWindow): unknown {
  if (error instanceof MongoServerError && error.code === SNAPSHOT_TOO_OLD)
    return new StartError(
      `MongoDB no longer has the snapshot for this backup (it keeps ${limit ?? "too few"} s)`,
      "give the user the role hostManager, or increase minSnapshotHistoryWindowInSeconds (in a sharded cluster, on every shard)",
    );
  return diskFault(error, to) ?? error;
}

async function dumpAll(options: BackupOptions, unfinished: string): Promise<Backup> {
  const { client, prefix, to, product } = options;
  const since = performance.now();
  const session = client.startSession({ snapshot: true });
  try {
    const { catalog, clusterTime } = await momentOf(client, prefix, session);
    const at = new Date(clusterTime.t * 1_000).toISOString();
    say(`backup: ${catalog.length} collections of ${prefix}_* as of ${at}`);
    const services = await dumpServices(options, session, catalog, unfinished);
    const gone = await goneSince(client, prefix, catalog);
    if (gone.length > 0) throw new CollectionsGoneError(`${gone.join(", ")} dropped`);
    const { version } = await client.db("admin").command({ buildInfo: 1 });
    const manifest: Manifest = {
      format: FORMAT,
      product,
      mongodb: version,
      prefix,
      at,
      clusterTime: { t: clusterTime.t, i: clusterTime.i },
      took: Math.round(performance.now() - since) / 1_000,
      services,
    };
    writeManifest(unfinished, manifest);
    const folder = join(to, nameOf(at));
    renameSync(unfinished, folder);
    const { documents, bytes, storedBytes } = sumOf(
      filesOf(Object.values(services).flat()),
    );
    say(
      `backup: ${documents} documents, ${megabytes(bytes)} in ${megabytes(storedBytes)}, ${seconds(since)}: ${folder}`,
    );
    return { folder, manifest };
  } finally {
    await session.endSession();
  }
}

/**
 * The first read determines the snapshot. The list of collections is valid for it if it is the same before and after.
 */
async function momentOf(client: MongoClient, prefix: string, session: ClientSession) {
  const catalog = await readCatalog(client, prefix);
  const [first] = catalog;
  if (!first)
    throw new StartError(
      `MongoDB has no databases with the prefix ${prefix}`,
      "check MONGO_URL and DB_PREFIX",
    );
  const read = { find: first.name, limit: 1 };
  const { cursor } = await client
    .db(`${prefix}_${first.service}`)
    .command(read, { session });
  const clusterTime: Timestamp = cursor.atClusterTime;
  if (!isSameCatalog(catalog, await readCatalog(client, prefix)))
    throw new CollectionsGoneError("collections or indexes are being created");
  return { catalog, clusterTime };
}

async function dumpServices(
  { client, prefix, to, mayDelete = false, signal }: BackupOptions,
  session: ClientSession,
  catalog: readonly CatalogEntry[],
  folder: string,
): Promise<Manifest["services"]> {
  const progress = new Progress("backup", await sizeOf(client, prefix, catalog));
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
      keepReserve(to, folder, mayDelete);
      progress.add(bytes, `${service}/${name}`);
    };
    const files = await dumpCollection(documents, { folder, name: path, onRead });
    services[service] ??= [];
    services[service].push({ name, options, indexes, files });
  }
  return services;
}

async function sizeOf(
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
