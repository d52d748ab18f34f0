/** Takes a snapshot of all documents in a test environment, and writes copies of those documents. */
import { type Collection, type Document, MongoBulkWriteError } from "mongodb";
import type { World } from "../cluster.ts";
import { listDatabases } from "../databases.ts";
import { type CopyShift, copyDocument, extractIds } from "./copy.ts";

/**
 * Matches the collections that are not copied. Copies of their documents would be executed as work (outbox rows, jobs),
 * or would not affect any query because they are only read by their key.
 */
export const TECHNICAL_COLLECTIONS =
  /^(outbox|inbox|jobs|attempts|idempotency|leases|migrations|rate_limits|system\.)|\.chunks$/;
const DUPLICATE_KEY = 11_000;

interface CollectionSnapshot {
  readonly collection: Collection;
  readonly documents: readonly Document[];
  readonly unique: readonly (readonly string[])[];
  readonly expiring: readonly { field: string; afterMs: number }[];
}
export type Snapshot = readonly CollectionSnapshot[];

export async function listDataCollections({ client, env }: World): Promise<Collection[]> {
  const databases = await listDatabases(client, env.DB_PREFIX);
  const collectionLists = await Promise.all(
    databases.map((db) => db.collections({ nameOnly: true })),
  );
  return collectionLists
    .flat()
    .filter(({ collectionName }) => !TECHNICAL_COLLECTIONS.test(collectionName));
}

export async function takeSnapshot(world: World): Promise<Snapshot> {
  const snapshot: CollectionSnapshot[] = [];
  for (const collection of await listDataCollections(world)) {
    const documents = await collection.find({}, { promoteLongs: false }).toArray();
    if (documents.length === 0) continue;
    const indexes = await collection.indexes();
    const unique = indexes
      .filter((index) => index.unique)
      .map(({ key }) => Object.keys(key));
    const expiring = indexes.flatMap(({ key, expireAfterSeconds: seconds }) =>
      seconds === undefined
        ? []
        : [{ field: Object.keys(key)[0] ?? "", afterMs: Number(seconds) * 1_000 }],
    );
    snapshot.push({ collection, documents, unique, expiring });
  }
  return snapshot;
}

export const collectIds = (snapshot: Snapshot): Set<string> =>
  new Set(snapshot.flatMap(({ documents }) => extractIds(documents)));

export const countDocuments = (snapshot: Snapshot): number =>
  snapshot.reduce((sum, { documents }) => sum + documents.length, 0);

export function findAddedDocuments(before: Snapshot, after: Snapshot): Snapshot {
  const toKey = ({ namespace }: Collection, { _id }: Document) =>
    `${namespace} ${JSON.stringify(_id)}`;
  const oldKeys = new Set(
    before.flatMap(({ collection, documents }) =>
      documents.map((doc) => toKey(collection, doc)),
    ),
  );
  return after.map((source) => ({
    ...source,
    documents: source.documents.filter(
      (doc) => !oldKeys.has(toKey(source.collection, doc)),
    ),
  }));
}

/**
 * Returns one copy of each document for each shift. It leaves out copies that keep the original's `_id`, such as
 * counters, and copies of past months that a TTL index would have deleted by `now`.
 */
export function copySnapshot(
  snapshot: Snapshot,
  shifts: readonly CopyShift[],
  now: Date,
): Snapshot {
  return snapshot.map((source) => {
    const isExpired = (copy: Document): boolean =>
      source.expiring.some(
        ({ field, afterMs }) =>
          copy[field] instanceof Date && copy[field].getTime() + afterMs < now.getTime(),
      );
    const documents = shifts.flatMap((shift) =>
      source.documents.flatMap((original) => {
        const copy = copyDocument(original, shift, source.unique);
        const isShared = JSON.stringify(copy._id) === JSON.stringify(original._id);
        return isShared || (shift.monthsBack > 0 && isExpired(copy)) ? [] : [copy];
      }),
    );
    return { ...source, documents };
  });
}

/**
 * Inserts the documents, and skips those whose key already exists. For example, the copies of two months may both
 * contain the totals of the same day.
 */
export async function insertSnapshot(snapshot: Snapshot): Promise<void> {
  const nonEmptyCollections = snapshot.filter(({ documents }) => documents.length > 0);
  await Promise.all(
    nonEmptyCollections.map(({ collection, documents }) =>
      collection.insertMany(documents, { ordered: false }).catch((error: unknown) => {
        const writeErrors =
          error instanceof MongoBulkWriteError ? [error.writeErrors].flat() : [];
        if (
          writeErrors.length === 0 ||
          writeErrors.some(({ code }) => code !== DUPLICATE_KEY)
        )
          throw error;
      }),
    ),
  );
}
