/**
 * Caches which collections are plain, which means that they are not views and have no collation. Batching can track
 * documents by `_id` only in such collections: a view shows documents of other collections, and with a collation
 * different ids can match the same document. An unknown collection counts as not plain, which is safe but slower.
 */
import type { Collection, CollectionInfo, Db, MongoClient } from "mongodb";

/** If a requested collection is missing from the cached list, the list is refreshed once it is older than this. */
const MAX_AGE_IF_MISSING_MS = 1_000;
/** The cached list of collections is refreshed at its next use once it is older than this. */
const MAX_AGE_MS = 60_000;

interface Catalog {
  isOrdinary: ReadonlyMap<string, boolean>;
  readAt: number;
}

const catalogs = new WeakMap<MongoClient, Map<string, Catalog>>();

const getCatalog = ({ client, databaseName }: Db): Catalog =>
  catalogs
    .getOrInsertComputed(client, () => new Map())
    .getOrInsertComputed(databaseName, () => ({
      isOrdinary: new Map(),
      readAt: Number.NEGATIVE_INFINITY,
    }));

/** Reads the database's list of collections into the cache. It never rejects. */
export async function refreshCatalog(db: Db): Promise<void> {
  const catalog = getCatalog(db);
  catalog.readAt = performance.now();
  const collections = await db
    .listCollections<CollectionInfo>()
    .toArray()
    .catch(() => []);
  catalog.isOrdinary = new Map(
    collections.map(({ name, type, options }) => [
      name,
      type === "collection" && !options?.collation,
    ]),
  );
}

/**
 * Whether the collection is plain, which means that it is not a view and has no collation. The result comes from the
 * cached list of collections.
 * @param assumePlain the result for a collection that is not in the cache yet
 */
export function isPlainCollection(
  { db, collectionName }: Collection,
  assumePlain = false,
): boolean {
  const catalog = getCatalog(db);
  const cachedResult = catalog.isOrdinary.get(collectionName);
  const age = performance.now() - catalog.readAt;
  if (age > (cachedResult === undefined ? MAX_AGE_IF_MISSING_MS : MAX_AGE_MS))
    void refreshCatalog(db);
  return cachedResult ?? assumePlain;
}
