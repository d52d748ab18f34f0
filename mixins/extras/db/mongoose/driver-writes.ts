/**
 * Rejects the writes on Mongoose's own connection that a retry would repeat: those that bypass Mongoose inside a
 * transaction, and those of an action that a transaction has called.
 */
import { METHOD_ARGUMENTS } from "../../../base/mongo/guard-collection.ts";
import { findMongooseRun } from "../../../base/mongo/scope.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { findWriteError } from "../../../outbox/repeated-calls.ts";
import type { Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

const WRITE_METHOD = /^(bulkWrite|delete|findOneAnd|insert|replace|update)/;
/** GridFS can't take part in a transaction, so its collections may be written outside of one. */
const GRIDFS_COLLECTION = /\.(files|chunks)$/;

export function rejectDriverWrites(
  { mongo }: Mongoose,
  isMongooseClient: (client: unknown) => boolean,
): void {
  const findError = (
    write: string,
    client: unknown,
    options: unknown,
  ): Error | undefined => {
    if (!isMongooseClient(client)) return undefined;
    if (findMongooseRun()?.hasSucceeded !== false || getField(options, "session"))
      return findWriteError();
    return new SetupError(
      `${write} can't join the transaction, so it would survive a rollback`,
      "use a model or connection.collection(name), or write outside of the transaction",
    );
  };
  for (const [method, { length }] of Object.entries(METHOD_ARGUMENTS))
    if (WRITE_METHOD.test(method))
      wrapMethod(mongo.Collection.prototype, method, (collection, args, original) => {
        const { collectionName } = collection;
        const write = `A write to connection.db.collection("${collectionName}")`;
        const error =
          !GRIDFS_COLLECTION.test(collectionName) &&
          findError(write, getField(collection, "client"), args[length - 1]);
        return error ? Promise.reject(error) : original();
      });
  // The driver in early versions of Mongoose 8 has no `MongoClient.bulkWrite`.
  if ("bulkWrite" in mongo.MongoClient.prototype)
    wrapMethod(mongo.MongoClient.prototype, "bulkWrite", (client, args, original) => {
      const error = findError("connection.bulkWrite()", client, args[1]);
      return error ? Promise.reject(error) : original();
    });
}
