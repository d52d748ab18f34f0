/**
 * Decides whether the run that follows a duplicate key in a collected write may commit. A find-or-create that has lost a race
 * may, because every key of its first run exists afterwards. An import from an iterator must not, because its second run lacks
 * the rows that the first run has consumed.
 */
import type { ClientSession, Collection, Document } from "mongodb";
import { warnOnce } from "../../util/process/warnings.ts";
import { inChunks } from "../../util/time/turns.ts";
import { isId } from "../../util/values/ids.ts";
import { getField } from "../../util/values/part-of.ts";
import { toKey } from "./batch.ts";
import { findViolatedIndex, identify, rejections, type Write } from "./write.ts";

const KEYS_PER_QUERY = 100;

export interface TriedWrite {
  readonly collection: Collection;
  readonly write: Write;
  readonly hasGeneratedId: boolean;
}

/** A duplicate-key error, with the inserts and the collected writes of the run that has had it. */
export type Duplicate = { error: Error; tried: readonly TriedWrite[] };

/**
 * @param sendWrites sends the second run's writes and returns its session, so that a query can see them
 * @throws the duplicate-key error, if a key that the first run tried to write to the violated index does not exist
 */
export async function rejectLostRows(
  { error, tried }: Duplicate,
  sendWrites: () => Promise<ClientSession>,
): Promise<void> {
  const rejected = tried.find(
    (one) => rejections.get(identify(one.write)) === error.message,
  );
  if (!rejected) throw error;
  const { db, collectionName, namespace } = rejected.collection;
  // The function's own collection object would reject the queries, because its run has ended.
  const collection = db.client.db(db.databaseName).collection(collectionName);
  const index = await findViolatedIndex(error, collection);
  const keys = listKeys(tried, rejected, index ?? { key: { _id: 1 } });
  const findMissing = async (page: Document[], options: object): Promise<Document[]> => {
    // MongoDB compares the keys, because only it knows the rules of the index's collation.
    const $facet = { ...page.map(($match) => [{ $match }, { $count: "count" }]) };
    const pipeline = [{ $match: { $or: page } }, { $facet }];
    const query = { ...options, collation: index?.collation };
    const [counts] = await collection.aggregate(pipeline, query as object).toArray();
    return page.filter((_, position) => counts?.[position].length === 0);
  };
  for await (const page of inChunks(keys, KEYS_PER_QUERY)) {
    // The first query runs outside the transaction, whose snapshot may lack what the winner of a race has committed.
    const open = await findMissing(page, { readConcern: "local" });
    if (open[0] && (await findMissing(open, { session: await sendWrites() }))[0])
      throw error;
  }
  // An import that the duplicate key has stopped at its first row looks exactly like a find-or-create, so it gets a warning.
  warnOnce(
    "BACKBONE_FUNCTION_REPEATED",
    `After a duplicate key in ${namespace}, the function of a transaction has run again and succeeded; remedy: if it reads from an iterator or a stream, pass { retry: false } to this.transaction.`,
  );
}

/**
 * Returns a filter for each key that must exist. The rejected write needs none, because its key has existed; if the run itself
 * wrote that key twice, the earlier write stands for it. Updates count only if the rejected write is one.
 *
 * A filter leaves out the ids of the first run's own documents, such as a new parent's id in the key of its child, because the
 * second run generates other ids. They stay in if the rejected write has such an id in the same field, which shows that the ids
 * come from the input, or that the run has collided with itself.
 */
function listKeys(
  tried: readonly TriedWrite[],
  rejected: TriedWrite,
  { key, partialFilterExpression: partial }: Document,
): Document[] {
  const ownIds = new Set(
    tried.map(({ write }) => toKey(getField(getField(write, "document"), "_id"))),
  );
  const isOwnId = (value: unknown): boolean =>
    (isId(value) || getField(value, "_bsontype") === "ObjectId") &&
    ownIds.has(`${value}`);
  const toConditions = (
    { write, hasGeneratedId }: TriedWrite,
    fields: Document,
  ): Document[] =>
    listFields(fields).flatMap((field) =>
      (field === "_id" && hasGeneratedId ? [] : readValues(write, field))
        .filter(
          (value) => !isOwnId(value) || readValues(rejected.write, field).some(isOwnId),
        )
        .map((value) => ({ [field]: { $eq: value } })),
    );
  return tried.flatMap((other) => {
    const isSameKind = ["insertOne", rejected.write.name].includes(other.write.name);
    const isSameCollection = other.collection.namespace === rejected.collection.namespace;
    const $and = isSameKind && isSameCollection ? toConditions(other, key) : [];
    if (other === rejected || $and.length === 0) return [];
    // A document outside a partial index counts only if the first run's document would have been outside too.
    const twin = partial && { $and: [{}, ...toConditions(other, partial)] };
    return partial ? { $and, $or: [partial, twin] } : { $and };
  });
}

/** Lists the fields of an index's key, or of a filter. */
const listFields = (filter: Document): string[] =>
  Object.entries(filter).flatMap(([name, value]) =>
    name.startsWith("$") ? value.flatMap(listFields) : name,
  );

/** Returns the values that a write gives a field: one for each element of an array, and null if an insert omits the field. */
function readValues(write: Write, path: string): unknown[] {
  const { $set, $setOnInsert }: Document = Object(getField(write, "update"));
  const fields = { ...identify(write), ...$setOnInsert, ...$set };
  let values: unknown[] = [fields];
  for (const name of path in fields ? [path] : path.split("."))
    values = values.flatMap((parent) => getField(parent, name) ?? null);
  return values.filter((value) => value !== null || write.name === "insertOne");
}
