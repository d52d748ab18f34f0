/** Finds out what MongoDB's TTL indexes delete, by putting a very old document into every collection. */
import type { Collection, Db, MongoClient } from "mongodb";
import { listDatabases } from "#harness/databases";
import { waitFor } from "#harness/waits";

const LONG_AGO = new Date("1990-01-01");

interface OldDocument {
  _id: string;
  [field: string]: unknown;
}

/**
 * Returns the `service/collection` of each collection whose old document a TTL index has deleted.
 * @param waiting the fields of an additional, unfinished document, keyed by `service/collection`. If such a document is
 * deleted, it is reported with the suffix ` that waits`.
 */
export async function findExpiringCollections(
  client: MongoClient,
  prefix: string,
  waiting: Readonly<Record<string, object>>,
): Promise<string[]> {
  const insertedDocs: { collection: Collection<OldDocument>; _id: string }[] = [];
  const insertOldDocs = async (db: Db): Promise<void> => {
    for (const { collectionName } of await db.collections()) {
      const collection = db.collection<OldDocument>(collectionName);
      const path = `${db.databaseName.slice(prefix.length + 1)}/${collectionName}`;
      const aged = { ...(await buildExpiredFields(collection)), _id: path };
      const unfinished = waiting[path];
      const docs = unfinished
        ? [aged, { ...aged, key: 1, ...unfinished, _id: `${path} that waits` }]
        : [aged];
      await collection.insertMany(docs, { bypassDocumentValidation: true });
      insertedDocs.push(...docs.map(({ _id }) => ({ collection, _id })));
    }
  };
  await Promise.all((await listDatabases(client, prefix)).map(insertOldDocs));
  await waitForTtlPasses(client);
  const gone = insertedDocs.map(async ({ collection, _id }) =>
    (await collection.findOne({ _id })) ? [] : [_id],
  );
  return (await Promise.all(gone)).flat().sort();
}

/** Returns the fields that make a document expire under the collection's TTL indexes. */
async function buildExpiredFields(
  collection: Collection<OldDocument>,
): Promise<Omit<OldDocument, "_id">> {
  const aged: Omit<OldDocument, "_id"> = {};
  for (const index of await collection.indexes()) {
    if (index.expireAfterSeconds === undefined) continue;
    for (const field of Object.keys(index.key)) aged[field] = LONG_AGO;
    for (const [field, { $exists }] of Object.entries(
      index.partialFilterExpression ?? {},
    ))
      if ($exists) aged[field] ??= "";
    const [status] = index.partialFilterExpression?.status?.$in ?? [];
    if (status) aged.status = status;
  }
  return aged;
}

/** Waits for two passes of the TTL monitor, because the first may have begun before the inserts. */
async function waitForTtlPasses(client: MongoClient): Promise<void> {
  const admin = client.db("admin");
  const countTtlPasses = async (): Promise<number> =>
    (await admin.command({ serverStatus: 1 })).metrics.ttl.passes;
  const setTtlInterval = (seconds: number) =>
    admin.command({ setParameter: 1, ttlMonitorSleepSecs: seconds });
  const before = await countTtlPasses();
  const { was } = await setTtlInterval(1);
  try {
    await waitFor(async () => (await countTtlPasses()) >= before + 2, {
      message: "MongoDB's deletions",
      deadlineMs: 120_000,
    });
  } finally {
    await setTtlInterval(was);
  }
}
