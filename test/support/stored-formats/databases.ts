/** Dumps and restores the databases of a test installation, with their indexes and exact BSON types. */
import { BSON, type Document, type IndexDescription, type MongoClient } from "mongodb";
import { listDatabases } from "#harness/databases";

interface Contents {
  service: string;
  name: string;
  options: Document;
  indexes: IndexDescription[];
  documents: Document[];
}

/** `Contents` as canonical Extended JSON. */
export type StoredCollection = Document;

const CANONICAL = { relaxed: false };

export async function dumpDatabases(
  client: MongoClient,
  prefix: string,
): Promise<StoredCollection[]> {
  const stored: StoredCollection[] = [];
  for (const db of await listDatabases(client, prefix))
    for (const { name, options = {} } of await db
      .listCollections({}, { nameOnly: false })
      .toArray()) {
      const collection = db.collection(name);
      const documents = await collection.find({}, { promoteValues: false }).toArray();
      const contents: Contents = {
        service: db.databaseName.slice(prefix.length + 1),
        name,
        options,
        indexes: await collection.listIndexes().toArray(),
        documents,
      };
      stored.push(BSON.EJSON.serialize(contents, CANONICAL));
    }
  return stored;
}

export async function loadDatabases(
  client: MongoClient,
  prefix: string,
  stored: readonly StoredCollection[],
): Promise<void> {
  for (const storedCollection of stored) {
    const { service, name, options, indexes, documents }: Contents =
      BSON.EJSON.deserialize(storedCollection, CANONICAL);
    const db = client.db(`${prefix}_${service}`);
    const collection = await db.createCollection(name, options);
    await db.command({ createIndexes: name, indexes });
    if (documents.length > 0) await collection.insertMany(documents);
  }
}

/**
 * Shifts the events' publication times to the recording's simulated date. MongoDB wrote them with its real clock, so
 * they would otherwise expire within a week.
 */
export async function movePublicationTimes(
  client: MongoClient,
  prefix: string,
): Promise<void> {
  const { localTime } = await client.db("admin").command({ hello: 1 });
  const offsetMs = Date.now() - localTime.getTime();
  const fields = { outbox: "publishedAt", outbox_receipts: "at" };
  for (const db of await listDatabases(client, prefix))
    for (const [name, field] of Object.entries(fields))
      await db
        .collection(name)
        .updateMany({ [field]: { $lte: localTime } }, [
          { $set: { [field]: { $add: [`$${field}`, offsetMs] } } },
        ]);
}
