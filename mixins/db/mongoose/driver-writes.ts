/** Writes that go past Mongoose to its driver do not join a transaction. That may be meant, as with GridFS, so they only warn. */
import { METHODS } from "../../mongo/guard-collection.ts";
import { findAmbient } from "../../mongo/scope.ts";
import { warnOnce } from "../../util/process/warnings.ts";
import { getField } from "../../util/values/part-of.ts";
import type { Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

const WRITE = /^(bulkWrite|delete|findOneAnd|insert|replace|update)/;

export function warnOfDriverWrites(
  { mongo }: Mongoose,
  isTheirs: (client: unknown) => boolean,
): void {
  const check = (client: unknown, options: unknown, what: string): void => {
    if (findAmbient() && !getField(options, "session") && isTheirs(client))
      warnOnce(
        "BACKBONE_OUTSIDE_TRANSACTION",
        `${what} does not join the transaction, so it survives a rollback and may be repeated; remedy: use a model, or connection.collection(name).`,
      );
  };
  for (const [method, { length }] of Object.entries(METHODS))
    if (WRITE.test(method))
      wrapMethod(mongo.Collection.prototype, method, (collection, args, original) => {
        const what = `A write to connection.db.collection("${collection.collectionName}")`;
        check(getField(collection, "client"), args[length - 1], what);
        return original();
      });
  // Early versions of Mongoose 8 lack it.
  if ("bulkWrite" in mongo.MongoClient.prototype)
    wrapMethod(mongo.MongoClient.prototype, "bulkWrite", (client, args, original) => {
      check(client, args[1], "connection.bulkWrite()");
      return original();
    });
}
