/** Defines a buffered write, and gives a rejected write the error that it would have caused alone. */
import {
  type BulkWriteResult,
  type Collection,
  type Document,
  MongoBulkWriteError,
  MongoServerError,
} from "mongodb";
import { warnOnce } from "../../util/process/warnings.ts";
import { isCausedByFunction } from "../commit.ts";

/** The first action that a transaction's callback calls after a write. `action` is undefined until that call. */
export interface NextCall {
  action?: string;
}

/** The call of a collection method that has caused a buffered write. The documents of an `insertMany` share one. */
export interface WriteCall {
  readonly method: Write["name"] | "insertMany";
  readonly options?: Document;
  /** Set if the method is one of `later`. */
  readonly later?: NextCall | undefined;
}

export type Write = {
  /** It is absent if the library itself has added the write, such as an outbox row. */
  call?: WriteCall;
  /** The position of an inserted document in its call. */
  index?: number;
} & (
  | { name: "insertOne"; document: Document }
  | { name: "updateOne" | "updateMany"; filter: Document; update: Document | Document[] }
  | { name: "deleteOne" | "deleteMany"; filter: Document }
);

export interface TargetedWrite {
  readonly collection: Collection;
  readonly write: Write;
}

/** Builds the error that the driver would have thrown for this write, from its entry in the reply of a bulk command. */
export function toDriverError(
  write: Write,
  { ok, idx, n, nModified, ...reply }: Document,
): MongoServerError {
  const { index = 0 } = write;
  if (write.name !== "insertOne" || write.call?.method !== "insertMany")
    return new MongoServerError({ ...reply, index });
  const { errmsg, ...details } = reply;
  const { code, errInfo } = details;
  const err = { index, code, errmsg, errInfo, op: write.document };
  const writeErrors = [{ ...err, err, getOperation: () => err.op }] as never;
  const result = { insertedCount: index, insertedIds: {} } as BulkWriteResult;
  return new MongoBulkWriteError(
    { ...details, code, message: errmsg, writeErrors },
    result,
  );
}

/**
 * Throws the error of a rejected write. For a `later` write, the message names the method and the collection, because
 * the stack doesn't lead to the call.
 */
export function throwWriteError(
  error: unknown,
  { collection, write: { call } }: TargetedWrite,
): never {
  if (!call?.later || !(error instanceof Error) || !isCausedByFunction(error))
    throw error;
  const subject = `later.${call.method} on ${collection.collectionName}`;
  const message = `${error.message} (${subject})`;
  Object.assign(error, {
    stack: error.stack?.replace(error.message, () => message),
    message,
  });
  if (call.later.action)
    warnOnce(
      "BACKBONE_LATE_FAILURE",
      `${subject} has failed after its transaction had called ${call.later.action}, which is not undone; remedy: if the failure must prevent the call, await the write without later.`,
    );
  throw error;
}
