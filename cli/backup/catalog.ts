/**
 * Lists collections with their options and indexes. MongoDB can list only the current collections, not those of an
 * earlier snapshot, and a snapshot read returns a dropped collection as empty. So a backup reads this list before and
 * after its work, and starts again if a collection was dropped.
 */
import { BSON, type Db, type MongoClient } from "mongodb";
import { UNFINISHED_RESTORE } from "#shared/mongo/unfinished-restore";

export interface CatalogEntry {
  service: string;
  name: string;
  /** MongoDB's id of the collection. It changes when the collection is dropped and created again. */
  uuid: string;
  options: Record<string, unknown>;
  indexes: Record<string, unknown>[];
}

/**
 * Returns the service names in a list of database names: with the prefix `app`, `app_tickets` gives `tickets`. A name
 * such as `app_test_tickets` is skipped, because it belongs to another installation with the prefix `app_test`.
 */
const toServiceNames = (databases: readonly string[], prefix: string): string[] =>
  databases
    .filter((name) => name.startsWith(`${prefix}_`))
    .map((name) => name.slice(prefix.length + 1))
    .filter((service) => /^[a-z]+$/.test(service))
    .sort();

async function listServices(client: MongoClient, prefix: string): Promise<string[]> {
  const { databases } = await client
    .db("admin")
    .admin()
    .listDatabases({ nameOnly: true });
  return toServiceNames(
    databases.map(({ name }) => name),
    prefix,
  );
}

/** Returns the names of the services whose database has at least one collection. */
export async function listNonEmptyServices(
  client: MongoClient,
  prefix: string,
): Promise<string[]> {
  const services: string[] = [];
  for (const service of await listServices(client, prefix))
    if ((await listCollections(client.db(`${prefix}_${service}`))).length > 0)
      services.push(service);
  return services;
}

type CollectionInfo = Omit<CatalogEntry, "service" | "indexes">;

/**
 * Returns a database's collections, sorted by name. Leaves out system collections, views, and the collection that
 * records an unfinished restore.
 */
export async function listCollections(db: Db): Promise<CollectionInfo[]> {
  const collections = await db.listCollections({ type: "collection" }).toArray();
  return collections
    .filter(({ name }) => !name.startsWith("system.") && name !== UNFINISHED_RESTORE)
    .map((collection) => ({
      name: collection.name,
      uuid: "info" in collection ? String(collection.info?.uuid) : "",
      options: ("options" in collection && { ...collection.options }) || {},
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

export async function readCatalog(
  client: MongoClient,
  prefix: string,
): Promise<CatalogEntry[]> {
  const entries: CatalogEntry[] = [];
  for (const service of await listServices(client, prefix)) {
    const db = client.db(`${prefix}_${service}`);
    const collections = await listCollections(db);
    const pendingEntries = collections.map(async (collection) => {
      const indexes = await db.collection(collection.name).listIndexes().toArray();
      return { service, ...collection, indexes };
    });
    entries.push(...(await Promise.all(pendingEntries)));
  }
  return entries;
}

export const isSameCatalog = (
  a: readonly CatalogEntry[],
  b: readonly CatalogEntry[],
): boolean => BSON.EJSON.stringify(a) === BSON.EJSON.stringify(b);

/** Returns the collections in `catalog` that have since been dropped or recreated, as `service/collection`. */
export async function findDroppedCollections(
  client: MongoClient,
  prefix: string,
  catalog: readonly CatalogEntry[],
): Promise<string[]> {
  const droppedNames: string[] = [];
  for (const [service, entries] of Map.groupBy(catalog, (entry) => entry.service)) {
    const collections = await listCollections(client.db(`${prefix}_${service}`));
    const currentUuids = new Set(collections.map(({ uuid }) => uuid));
    droppedNames.push(
      ...entries
        .filter(({ uuid }) => !currentUuids.has(uuid))
        .map(({ name }) => `${service}/${name}`),
    );
  }
  return droppedNames;
}
