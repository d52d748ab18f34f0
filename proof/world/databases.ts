/** The databases of a world: one prefix, one database a service. */
import type { Db, MongoClient } from "mongodb";

/** `prefix`: may be a pattern. */
export async function databasesOf(client: MongoClient, prefix: string): Promise<Db[]> {
  const filter = { name: new RegExp(`^${prefix}_`) };
  const admin = client.db().admin();
  const { databases } = await admin.listDatabases({ nameOnly: true, filter });
  return databases.map(({ name }) => client.db(name));
}

export const dropDatabases = async (client: MongoClient, prefix: string): Promise<void> =>
  dropAll(await databasesOf(client, prefix));

export async function dropAll(databases: readonly Db[]): Promise<void> {
  await Promise.all(databases.map((db) => db.dropDatabase()));
}

/** Keeps the collections and their indexes. */
export async function emptyDatabases(client: MongoClient, prefix: string): Promise<void> {
  for (const db of await databasesOf(client, prefix)) {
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
