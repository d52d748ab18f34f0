/** Helpers for the databases of a test environment. Each service has one database, named `{prefix}_{service}`. */
import type { Collection, Db, MongoClient } from "mongodb";
import { MIGRATIONS } from "../../mixins/base/mongo/migrations.ts";

/** Returns the databases whose names start with `prefix` and an underscore. `prefix` may be a regular expression. */
export async function listDatabases(client: MongoClient, prefix: string): Promise<Db[]> {
  const filter = { name: new RegExp(`^${prefix}_`) };
  const admin = client.db().admin();
  const { databases } = await admin.listDatabases({ nameOnly: true, filter });
  return databases.map(({ name }) => client.db(name));
}

export const dropDatabases = async (client: MongoClient, prefix: string): Promise<void> =>
  dropAll(await listDatabases(client, prefix));

export async function dropAll(databases: readonly Db[]): Promise<void> {
  await Promise.all(databases.map((db) => db.dropDatabase()));
}

/**
 * Deletes the documents from the databases with this prefix, but keeps the collections and their indexes. The migrations
 * count as finished afterwards, because an empty database has nothing to convert.
 */
export async function emptyDatabases(client: MongoClient, prefix: string): Promise<void> {
  for (const db of await listDatabases(client, prefix)) {
    const collections = await db.collections({ nameOnly: true });
    await Promise.all(collections.map(emptyCollection));
  }
}

function emptyCollection(collection: Collection): Promise<unknown> {
  if (collection.collectionName === "system.profile") return collection.drop();
  return collection.collectionName === MIGRATIONS
    ? collection.updateMany({}, [{ $set: { settled: "$version" } }])
    : collection.deleteMany({});
}
