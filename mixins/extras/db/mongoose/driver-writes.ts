/** Rejects writes that bypass Mongoose and use its MongoDB driver directly, because they would not be part of the transaction. */
import { METHOD_ARGUMENTS } from "../../../base/mongo/guard-collection.ts";
import { findMongooseRun } from "../../../base/mongo/scope.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import type { Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

const WRITE_METHOD = /^(bulkWrite|delete|findOneAnd|insert|replace|update)/;
/** GridFS can't take part in a transaction, so its collections may be written outside of one. */
const GRIDFS_COLLECTION = /\.(files|chunks)$/;

export function rejectDriverWrites(
  { mongo }: Mongoose,
  isMongooseClient: (client: unknown) => boolean,
): void {
  const isOutside = (client: unknown, options: unknown): boolean =>
    findMongooseRun()?.hasSucceeded === false &&
    !getField(options, "session") &&
    isMongooseClient(client);
  const reject = (write: string): Promise<never> =>
    Promise.reject(
      new SetupError(
        `${write} can't join the transaction, so it would survive a rollback`,
        "use a model or connection.collection(name), or write outside of the transaction",
      ),
    );
  for (const [method, { length }] of Object.entries(METHOD_ARGUMENTS))
    if (WRITE_METHOD.test(method))
      wrapMethod(mongo.Collection.prototype, method, (collection, args, original) =>
        isOutside(getField(collection, "client"), args[length - 1]) &&
        !GRIDFS_COLLECTION.test(collection.collectionName)
          ? reject(`A write to connection.db.collection("${collection.collectionName}")`)
          : original(),
      );
  // The driver in early versions of Mongoose 8 has no `MongoClient.bulkWrite`.
  if ("bulkWrite" in mongo.MongoClient.prototype)
    wrapMethod(mongo.MongoClient.prototype, "bulkWrite", (client, args, original) =>
      isOutside(client, args[1]) ? reject("connection.bulkWrite()") : original(),
    );
}
