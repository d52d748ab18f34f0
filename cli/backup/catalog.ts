/**
 * Lists collections with their options and indexes. MongoDB only knows the current ones, not those of an earlier
 * snapshot, and reads a deleted collection as an empty one. So the lists before and after are compared (`take.ts`).
 */
import { BSON, type Db, type MongoClient } from "mongodb";
import { UNFINISHED_RESTORE } from "#shared/mongo/unfinished-restore";

export interface CatalogEntry {
  service: string;
  name: string;
  /** Changes when a collection is dropped and created again. */
  uuid: string;
  options: Record<string, unknown>;
  indexes: Record<string, unknown>[];
}

/** Another installation's prefix may begin with ours. After our prefix, only a service name without `_` follows. */
const servicesAmong = (databases: readonly string[], prefix: string): string[] =>
  databases
    .filter((name) => name.startsWith(`${prefix}_`))
    .map((name) => name.slice(prefix.length + 1))
    .filter((service) => /^[a-z]+$/.test(service))
    .sort();

async function servicesOf(client: MongoClient, prefix: string): Promise<string[]> {
  const { databases } = await client
    .db("admin")
    .admin()
    .listDatabases({ nameOnly: true });
  return servicesAmong(
    databases.map(({ name }) => name),
    prefix,
  );
}

/** Services with at least one collection. */
export async function filledServices(
  client: MongoClient,
  prefix: string,
): Promise<string[]> {
  const filled: string[] = [];
  for (const service of await servicesOf(client, prefix))
    if ((await collectionsOf(client.db(`${prefix}_${service}`))).length > 0)
      filled.push(service);
  return filled;
}

type Listed = Omit<CatalogEntry, "service" | "indexes">;

/** Excludes system collections, views, and the marker of a restore. */
export async function collectionsOf(db: Db): Promise<Listed[]> {
  const found = await db.listCollections({ type: "collection" }).toArray();
  return found
    .filter(({ name }) => !name.startsWith("system.") && name !== UNFINISHED_RESTORE)
    .map((one) => ({
      name: one.name,
      uuid: "info" in one ? String(one.info?.uuid) : "",
      options: ("options" in one && { ...one.options }) || {},
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

export async function readCatalog(
  client: MongoClient,
  prefix: string,
): Promise<CatalogEntry[]> {
  const entries: CatalogEntry[] = [];
  for (const service of await servicesOf(client, prefix)) {
    const db = client.db(`${prefix}_${service}`);
    const listed = await collectionsOf(db);
    const all = listed.map(async (one) => {
      const indexes = await db.collection(one.name).listIndexes().toArray();
      return { service, ...one, indexes };
    });
    entries.push(...(await Promise.all(all)));
  }
  return entries;
}

export const isSameCatalog = (
  a: readonly CatalogEntry[],
  b: readonly CatalogEntry[],
): boolean => BSON.EJSON.stringify(a) === BSON.EJSON.stringify(b);

/** Names of collections that were deleted or recreated. */
export async function goneSince(
  client: MongoClient,
  prefix: string,
  before: readonly CatalogEntry[],
): Promise<string[]> {
  const gone: string[] = [];
  for (const [service, entries] of Map.groupBy(before, (entry) => entry.service)) {
    const now = await collectionsOf(client.db(`${prefix}_${service}`));
    const there = new Set(now.map(({ uuid }) => uuid));
    gone.push(
      ...entries
        .filter(({ uuid }) => !there.has(uuid))
        .map(({ name }) => `${service}/${name}`),
    );
  }
  return gone;
}
