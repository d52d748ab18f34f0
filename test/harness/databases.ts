/** Helpers for the databases of a test environment. Each service has one database, named `{prefix}_{service}`. */
import type { Db, MongoClient } from "mongodb";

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

/** Deletes all documents from the databases with this prefix, but keeps the collections and their indexes. */
export async function emptyDatabases(client: MongoClient, prefix: string): Promise<void> {
  for (const db of await listDatabases(client, prefix)) {
    const collections = await db.collections({ nameOnly: true });
    await Promise.all(
      collections.map((collection) =>
        collection.collectionName === "system.profile"
          ? collection.drop()
          : collection.deleteMany({}),
      ),
    );
  }
}
