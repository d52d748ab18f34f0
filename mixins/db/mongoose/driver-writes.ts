/**
 * Warns of writes that bypass Mongoose and use its MongoDB driver directly, because they are not part of the
 * transaction. They are not rejected, because they may be intended, as with GridFS.
 */
import { METHOD_ARGUMENTS } from "../../mongo/guard-collection.ts";
import { findMongooseRun } from "../../mongo/scope.ts";
import { warnOnce } from "../../util/process/warnings.ts";
import { getField } from "../../util/values/get-field.ts";
import type { Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

const WRITE_METHOD = /^(bulkWrite|delete|findOneAnd|insert|replace|update)/;

export function warnOfDriverWrites(
  { mongo }: Mongoose,
  isMongooseClient: (client: unknown) => boolean,
): void {
  const check = (client: unknown, options: unknown, description: string): void => {
    if (findMongooseRun() && !getField(options, "session") && isMongooseClient(client))
      warnOnce(
        "BACKBONE_OUTSIDE_TRANSACTION",
        `${description} does not join the transaction, so it survives a rollback and may be repeated; remedy: use a model, or connection.collection(name).`,
      );
  };
  for (const [method, { length }] of Object.entries(METHOD_ARGUMENTS))
    if (WRITE_METHOD.test(method))
      wrapMethod(mongo.Collection.prototype, method, (collection, args, original) => {
        const description = `A write to connection.db.collection("${collection.collectionName}")`;
        check(getField(collection, "client"), args[length - 1], description);
        return original();
      });
  // The driver in early versions of Mongoose 8 has no `MongoClient.bulkWrite`.
  if ("bulkWrite" in mongo.MongoClient.prototype)
    wrapMethod(mongo.MongoClient.prototype, "bulkWrite", (client, args, original) => {
      check(client, args[1], "connection.bulkWrite()");
      return original();
    });
}
