/**
 * Defines a buffered write, and converts the error of a bulk command to the error that an awaited insert would have
 * caused alone.
 */
import {
  type BulkWriteResult,
  type Collection,
  type Document,
  MongoBulkWriteError,
  MongoServerError,
} from "mongodb";
import { isDuplicateKey } from "../../util/errors/failure.ts";

export type Write =
  | {
      name: "insertOne";
      document: Document;
      /**
       * Set if the transaction's callback has awaited this insert. It names the collection method that the callback has
       * called.
       */
      method?: "insertOne" | "insertMany";
    }
  | {
      name: "updateOne" | "updateMany";
      filter: Document;
      update: Document | Document[];
      upsert?: boolean;
      arrayFilters?: Document[];
    }
  | { name: "deleteOne" | "deleteMany"; filter: Document };

/**
 * Throws the error of a bulk command. If the rejected write is an awaited insert, the error gets the form that the
 * driver would have used if that insert had been sent alone.
 * @param write the write that MongoDB has rejected, if it is known
 */
export async function throwAsSingleWriteError(
  error: unknown,
  collection?: Collection,
  write?: Write,
): Promise<never> {
  await addKeyPattern(error, collection);
  const isDeferred = write?.name === "insertOne" && write.method;
  // Write conflicts and outages are rethrown unchanged, so that they keep their class and their error labels.
  if (!isDeferred || !(error instanceof MongoServerError) || error.errorLabels.length > 0)
    throw error;
  const { code, message } = error;
  if (write.method === "insertMany") {
    if (error instanceof MongoBulkWriteError) throw error;
    const result = { insertedCount: 0, insertedIds: {} } as BulkWriteResult;
    const writeErrors = [{ code, errmsg: message }] as never;
    throw new MongoBulkWriteError({ code: code as number, message, writeErrors }, result);
  }
  throw error instanceof MongoBulkWriteError
    ? new MongoServerError({ code, message })
    : error;
}

/**
 * Adds `keyPattern` to a duplicate-key error. Applications use it to tell unique indexes apart, but the driver omits it
 * for bulk writes.
 */
async function addKeyPattern(error: unknown, collection?: Collection): Promise<void> {
  if (!isDuplicateKey(error) || error.keyPattern || !collection) return;
  const isViolated = (name = ""): boolean => error.message.includes(` index: ${name} `);
  const indexes = isViolated("_id_")
    ? [{ name: "_id_", key: { _id: 1 } }]
    : await collection.indexes().catch(() => []);
  error.keyPattern = indexes.find(({ name }) => isViolated(name))?.key;
}
