/**
 * Tells which collections are ordinary: neither a view, which shows the documents of others, nor under a collation, where
 * different ids can name the same document. An unknown collection counts as not ordinary, which only costs time.
 */
import type { Collection, CollectionInfo, Db, MongoClient } from "mongodb";

/** The list is read again after this many milliseconds if it lacks the wanted name, and otherwise after `KNOWN_MS`. */
const UNKNOWN_MS = 1_000;
const KNOWN_MS = 60_000;

interface Catalog {
  isOrdinary: ReadonlyMap<string, boolean>;
  readAt: number;
}

const catalogs = new WeakMap<MongoClient, Map<string, Catalog>>();

function getCatalog({ client, databaseName }: Db): Catalog {
  const all = catalogs.get(client) ?? new Map<string, Catalog>();
  const known = all.get(databaseName);
  if (known) return known;
  const catalog = { isOrdinary: new Map(), readAt: Number.NEGATIVE_INFINITY };
  catalogs.set(client, all.set(databaseName, catalog));
  return catalog;
}

/** Never rejects. */
export async function readCatalog(db: Db): Promise<void> {
  const catalog = getCatalog(db);
  catalog.readAt = performance.now();
  const found = await db
    .listCollections<CollectionInfo>()
    .toArray()
    .catch(() => []);
  catalog.isOrdinary = new Map(
    found.map(({ name, type, options }) => [
      name,
      type === "collection" && !options?.collation,
    ]),
  );
}

/** @param ifUnknown the answer for a collection that the list does not have yet */
export function isOrdinary(
  { db, collectionName }: Collection,
  ifUnknown = false,
): boolean {
  const catalog = getCatalog(db);
  const known = catalog.isOrdinary.get(collectionName);
  const age = performance.now() - catalog.readAt;
  if (age > (known === undefined ? UNKNOWN_MS : KNOWN_MS)) void readCatalog(db);
  return known ?? ifUnknown;
}
