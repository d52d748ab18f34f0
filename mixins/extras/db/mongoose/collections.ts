/**
 * Redirects the operations of Mongoose models to the library's MongoClient during a transaction, because a session
 * works only with the client that has created it. These operations are then queued like all others of the transaction,
 * and throw the errors of the library's driver.
 */
import { AbstractCursor, type Db, type Document, type MongoClient } from "mongodb";
import { generateIds } from "../../../base/mongo/generated-ids.ts";
import {
  guardCollection,
  METHOD_ARGUMENTS,
} from "../../../base/mongo/guard-collection.ts";
import type { CallbackRun } from "../../../base/mongo/run.ts";
import { findMongooseRun } from "../../../base/mongo/scope.ts";
import { readClusterMembers } from "../../../base/mongo/sharding.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { toLibraryBson, toMongooseBson } from "./bson.ts";
import type { Connection, ModelCollection, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

/**
 * Patches Mongoose's `Collection` class, so that operations inside a transaction use that transaction.
 * @param joinsTransactions tells which Mongoose instances are redirected, because all instances share the patched class
 */
export function redirectCollections(
  { Collection }: Mongoose,
  joinsTransactions: (mongoose: Mongoose) => boolean,
): void {
  for (const [method, { length }] of Object.entries(METHOD_ARGUMENTS))
    wrapMethod(Collection.prototype, method, (collection, args, original) => {
      const run = findMongooseRun(getField(args[length - 1], "session"));
      return run && joinsTransactions(collection.conn.base)
        ? send(
            run,
            collection,
            method,
            // A call without arguments, such as `deleteMany()`, selects every document.
            Array.from({ length }, (_, index) =>
              args.length === 0 && index === 0 && method.startsWith("delete")
                ? {}
                : args[index],
            ),
          )
        : original();
    });
}

function send(
  run: CallbackRun,
  { conn, name }: ModelCollection,
  method: string,
  args: readonly unknown[],
): unknown {
  const { client, session } = run.attempt;
  const { BSON } = conn.base.mongo;
  const { databaseName, bsonOptions } = checkConnection(run, conn);
  const collection = guardCollection(
    client.db(databaseName).collection(name, bsonOptions),
  );
  // The id is generated here, because the driver gets only a copy of the document, and would set the id on that copy.
  if (method.startsWith("insert"))
    generateIds(run.attempt, method, args[0], () => new BSON.ObjectId());
  const { session: _, signal, ...options }: Document = args.at(-1) ?? {};
  const result: AbstractCursor | Promise<unknown> = Reflect.get(collection, method)(
    ...args.slice(0, -1).map((argument) => toLibraryBson(argument, BSON)),
    { ...(toLibraryBson(options, BSON) as Document), signal, session },
  );
  const convert = (value: unknown): unknown => toMongooseBson(value, BSON);
  return result instanceof AbstractCursor ? result.map(convert) : result.then(convert);
}

/**
 * Maps each client of Mongoose to the library's client, once it is verified that both are connected to the same
 * cluster.
 */
const verifiedClients = new WeakMap<MongoClient, MongoClient>();

/**
 * Returns the database of a Mongoose connection. At the first use, it also queues a check that the connection leads to
 * the library's MongoDB cluster. If that check fails, the transaction fails.
 */
function checkConnection(run: CallbackRun, connection: Connection): Db {
  const { client } = run.attempt;
  const { db } = connection;
  if (!db)
    throw new SetupError(
      "A model was used in a transaction before Mongoose had connected",
      "call mongoose.connect() before broker.start(), or await it in started()",
    );
  const mongooseClient = connection.getClient();
  if (verifiedClients.get(mongooseClient) !== client) {
    run.assertOpen();
    void run.enqueue([], () =>
      verifySameCluster(mongooseClient, client, db.databaseName),
    );
  }
  return db;
}

async function verifySameCluster(
  mongooseClient: MongoClient,
  libraryClient: MongoClient,
  database: string,
): Promise<void> {
  if (verifiedClients.get(mongooseClient) === libraryClient) return;
  // The library's client is queried first, because only its errors are recognised as an outage of MongoDB.
  const [libraryServers, mongooseServers] = [
    await readClusterMembers(libraryClient.db(database)),
    await readClusterMembers(mongooseClient.db(database)),
  ];
  const isSameCluster =
    libraryServers.setName === mongooseServers.setName &&
    mongooseServers.hosts.some((host) => libraryServers.hosts.includes(host));
  if (!isSameCluster || mongooseClient.options.autoEncryption)
    throw new SetupError(
      `A model can't join the transaction, because its connection ${isSameCluster ? "encrypts fields" : "leads to another MongoDB than that of backbone()"}`,
      "use the model outside of transactions, or define it on a `new Mongoose()` of its own, which never joins",
    );
  verifiedClients.set(mongooseClient, libraryClient);
}
