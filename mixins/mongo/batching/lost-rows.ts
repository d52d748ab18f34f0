/**
 * Decides whether a retry may commit after a buffered write has failed with a duplicate key. The retry may commit only
 * if every unique key that the first run tried to write exists afterwards.
 *
 * For example, a find-or-create that has lost a race passes this check. An import from an iterator fails it, because
 * the retry lacks the rows that the first run has consumed.
 */
import type { ClientSession, Collection, Document } from "mongodb";
import { warnOnce } from "../../util/process/warnings.ts";
import { inChunks } from "../../util/time/chunks.ts";
import { getField } from "../../util/values/get-field.ts";
import { UUID } from "../../util/values/ids.ts";
import { toIdKey } from "./batch.ts";
import {
  duplicateKeyMessages,
  findViolatedIndex,
  getWriteIdentity,
  type Write,
} from "./write.ts";

const KEYS_PER_QUERY = 100;
/** Matches each UUID or ObjectId in a text, such as the parent's id in the path `<id>/photos`. */
const GENERATED_ID = new RegExp(`${UUID}|[0-9a-f]{24}`, "gi");

export interface AttemptedWrite {
  readonly collection: Collection;
  readonly write: Write;
  readonly hasGeneratedId: boolean;
}

/**
 * A duplicate-key error, together with all inserts and buffered writes of the transaction attempt that failed with it.
 */
export type DuplicateKeyFailure = {
  error: Error;
  attemptedWrites: readonly AttemptedWrite[];
};

/**
 * Checks that a transaction that is retried after a duplicate key has lost none of the rows that its first attempt
 * tried to write. Rows get lost if, for example, the first attempt has consumed them from an iterator.
 * @param sendWrites sends the retry's buffered writes and returns its session, so that a query can see those writes
 * @throws the duplicate-key error if a key that the first attempt tried to write to the violated index does not exist
 */
export async function rejectLostRows(
  { error, attemptedWrites }: DuplicateKeyFailure,
  sendWrites: () => Promise<ClientSession>,
): Promise<void> {
  const rejectedWrite = attemptedWrites.find(
    (candidate) =>
      duplicateKeyMessages.get(getWriteIdentity(candidate.write)) === error.message,
  );
  if (!rejectedWrite) throw error;
  const { db, collectionName, namespace } = rejectedWrite.collection;
  // A new collection object is needed. The original one belongs to the transaction's first attempt, and rejects queries
  // now that this attempt has ended.
  const collection = db.client.db(db.databaseName).collection(collectionName);
  const index = await findViolatedIndex(error, collection);
  const keys = listKeys(attemptedWrites, rejectedWrite, index ?? { key: { _id: 1 } });
  const findMissing = async (
    filters: Document[],
    options: object,
  ): Promise<Document[]> => {
    // The keys are compared in a query and not in JavaScript, because only MongoDB knows the rules of the index's
    // collation.
    const $facet = { ...filters.map(($match) => [{ $match }, { $count: "count" }]) };
    const pipeline = [{ $match: { $or: filters } }, { $facet }];
    const query = { ...options, collation: index?.collation };
    const [counts] = await collection.aggregate(pipeline, query as object).toArray();
    return filters.filter((_, position) => counts?.[position].length === 0);
  };
  for await (const filters of inChunks(keys, KEYS_PER_QUERY)) {
    // The first query runs outside the transaction, because the transaction's snapshot may lack what another call has
    // just committed. Keys that are still missing are then looked up inside the transaction.
    const missingKeys = await findMissing(filters, { readConcern: "local" });
    if (
      missingKeys[0] &&
      (await findMissing(missingKeys, { session: await sendWrites() }))[0]
    )
      throw error;
  }
  // A warning is printed even though no missing row was found. The retry may have been a harmless find-or-create, but
  // an import that failed at its first row, and has skipped it, looks exactly the same.
  warnOnce(
    "BACKBONE_FUNCTION_REPEATED",
    `After a duplicate key in ${namespace}, the function of a transaction has run again and succeeded; remedy: if it reads from an iterator or a stream, pass { retry: false } to this.transaction.`,
  );
}

/**
 * Returns a filter for each unique key that the transaction's first attempt tried to write, and that must therefore
 * exist after the retry.
 * - The rejected write gets no filter, because its key already existed, or an earlier write of that attempt has it.
 * - Updates get filters only if the rejected write used the same update method.
 * - The ids of documents that the first attempt inserted are left out of the filters, because the retry generates
 *   other ids. An example is a new order's id in the key of an order line.
 * - Such an id stays in if the rejected write has one in the same field. The ids were then given by the caller, or
 *   two writes of the first attempt have collided.
 */
function listKeys(
  attemptedWrites: readonly AttemptedWrite[],
  rejectedWrite: AttemptedWrite,
  { key, partialFilterExpression: partialFilter }: Document,
): Document[] {
  const insertedIds = new Set(
    attemptedWrites.map(({ write }) =>
      toIdKey(getField(getField(write, "document"), "_id")),
    ),
  );
  const hasInsertedId = (value: unknown): boolean =>
    toIdKey(value)
      ?.match(GENERATED_ID)
      ?.some((id) => insertedIds.has(id)) ?? false;
  const toConditions = (
    { write, hasGeneratedId }: AttemptedWrite,
    fields: Document,
  ): Document[] =>
    listFields(fields).flatMap((field) =>
      (field === "_id" && hasGeneratedId ? [] : readValues(write, field))
        .filter(
          (value) =>
            !hasInsertedId(value) ||
            readValues(rejectedWrite.write, field).some(hasInsertedId),
        )
        .map((value) => ({ [field]: { $eq: value } })),
    );
  return attemptedWrites.flatMap((candidate) => {
    const isSameKind = ["insertOne", rejectedWrite.write.name].includes(
      candidate.write.name,
    );
    const isSameCollection =
      candidate.collection.namespace === rejectedWrite.collection.namespace;
    const $and = isSameKind && isSameCollection ? toConditions(candidate, key) : [];
    if (candidate === rejectedWrite || $and.length === 0) return [];
    // A partial index covers only some documents. An existing document therefore matches in two cases: the index covers
    // it, or it has the same values as the attempted write in the fields of the index's filter.
    const firstAttemptValues = partialFilter && {
      $and: [{}, ...toConditions(candidate, partialFilter)],
    };
    return partialFilter ? { $and, $or: [partialFilter, firstAttemptValues] } : { $and };
  });
}

/** Returns the field names in an index's key or in a filter, including those inside operators such as `$and`. */
const listFields = (filter: Document): string[] =>
  Object.entries(filter).flatMap(([name, value]) =>
    name.startsWith("$") ? value.flatMap(listFields) : name,
  );

/**
 * Returns the values that a write sets at a field path. An array yields one value for each element. An insert that
 * omits the field yields null.
 */
function readValues(write: Write, path: string): unknown[] {
  const { $set, $setOnInsert }: Document = Object(getField(write, "update"));
  const fields = { ...getWriteIdentity(write), ...$setOnInsert, ...$set };
  let values: unknown[] = [fields];
  for (const name of path in fields ? [path] : path.split("."))
    values = values.flatMap((parent) => getField(parent, name) ?? null);
  return values.filter((value) => value !== null || write.name === "insertOne");
}
