/** A write that is sent together with others. Its error looks like that of a command of its own. */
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
      /** The method that the function has awaited, if this insert is deferred. */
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

/** Writes are copied when they are sent, so they are recognised by their document or filter, which stays the same object. */
export const identify = (write: Write): Document =>
  write.name === "insertOne" ? write.document : write.filter;

/** The message of the duplicate-key error that a write has caused, by `identify(write)`. */
export const rejections = new WeakMap<Document, string>();

/** @param write the one that MongoDB has rejected, if that is known */
export async function throwOwnError(
  error: unknown,
  collection?: Collection,
  write?: Write,
): Promise<never> {
  await addKeyPattern(error, collection);
  if (write && isDuplicateKey(error)) rejections.set(identify(write), error.message);
  const isDeferred = write?.name === "insertOne" && write.method;
  // Conflicts and outages keep their class and their labels.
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

/** Callers tell unique indexes apart by `keyPattern`, which the driver leaves out of the errors of bulk writes. */
async function addKeyPattern(error: unknown, collection?: Collection): Promise<void> {
  if (!isDuplicateKey(error) || error.keyPattern || !collection) return;
  error.keyPattern = error.message.includes(" index: _id_ ")
    ? { _id: 1 }
    : (await findViolatedIndex(error, collection).catch(() => undefined))?.key;
}

/** Returns the index that a duplicate-key error names. */
export const findViolatedIndex = async ({ message }: Error, collection: Collection) =>
  (await collection.indexes()).find(({ name }) => message.includes(` index: ${name} `));
