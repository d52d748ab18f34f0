/**
 * Sends the operations that models make during a transaction through the backbone's client, because a session belongs to
 * one client. So they are queued and fail like all others, with the errors of our copy of the driver.
 */
import { AbstractCursor, type Db, type Document, type MongoClient } from "mongodb";
import { guardCollection, METHODS } from "../../mongo/guard-collection.ts";
import type { Run } from "../../mongo/run.ts";
import { findAmbient } from "../../mongo/scope.ts";
import { readMembers } from "../../mongo/sharding.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { getField } from "../../util/values/part-of.ts";
import { exportValue, importValue } from "./bson.ts";
import type { Connection, ModelCollection, Mongoose } from "./types.ts";
import { wrapMethod } from "./wrap-method.ts";

/** @param takesPart the instances of Mongoose share this class, and only the given ones join */
export function redirectCollections(
  { Collection }: Mongoose,
  takesPart: (mongoose: Mongoose) => boolean,
): void {
  for (const [method, { length }] of Object.entries(METHODS))
    wrapMethod(Collection.prototype, method, (collection, args, original) => {
      const run = findAmbient(getField(args[length - 1], "session"));
      return run && takesPart(collection.conn.base)
        ? send(
            run,
            collection,
            method,
            Array.from({ length }, (_, at) => args[at]),
          )
        : original();
    });
}

function send(
  run: Run,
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
  // The driver would give the id to the copy.
  if (method.startsWith("insert"))
    for (const document of [args[0]].flat() as Document[])
      document._id ??= new BSON.ObjectId();
  const { session: _, signal, ...options }: Document = args.at(-1) ?? {};
  const result: AbstractCursor | Promise<unknown> = Reflect.get(collection, method)(
    ...args.slice(0, -1).map((one) => importValue(one, BSON)),
    { ...(importValue(options, BSON) as Document), signal, session },
  );
  const convert = (value: unknown): unknown => exportValue(value, BSON);
  return result instanceof AbstractCursor ? result.map(convert) : result.then(convert);
}

/** For each client of Mongoose, the backbone's client that has the same replica set. */
const verified = new WeakMap<MongoClient, MongoClient>();

/** The comparison of the servers is queued before the operation, and its failure ends the attempt. */
function checkConnection(run: Run, connection: Connection): Db {
  const { client } = run.attempt;
  const { db } = connection;
  if (!db)
    throw new SetupError(
      "A model was used in a transaction before Mongoose had connected",
      "call mongoose.connect() before broker.start(), or await it in started()",
    );
  const theirs = connection.getClient();
  if (verified.get(theirs) !== client) {
    run.assertOpen();
    void run.enqueue([], () => verify(theirs, client, db.databaseName));
  }
  return db;
}

async function verify(
  theirs: MongoClient,
  ours: MongoClient,
  database: string,
): Promise<void> {
  if (verified.get(theirs) === ours) return;
  // Ours first, so that an outage is recognised as one.
  const [own, other] = [
    await readMembers(ours.db(database)),
    await readMembers(theirs.db(database)),
  ];
  const isSame =
    own.setName === other.setName && other.hosts.some((host) => own.hosts.includes(host));
  if (!isSame || theirs.options.autoEncryption)
    throw new SetupError(
      `A model can't join the transaction, because its connection ${isSame ? "encrypts fields" : "leads to another MongoDB than that of backbone()"}`,
      "use the model outside of transactions, or define it on a `new Mongoose()` of its own, which never joins",
    );
  verified.set(theirs, ours);
}
