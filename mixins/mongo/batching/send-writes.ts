/**
 * Sends writes to several collections with one command (MongoDB 8), or with one for each collection. Either way, a
 * failure looks like that of a single command.
 */
import {
  type AnyBulkWriteOperation,
  type AnyClientBulkWriteModel,
  type ClientSession,
  type Collection,
  type Document,
  MongoBulkWriteError,
  type MongoClient,
  MongoClientBulkWriteError,
  MongoServerError,
} from "mongodb";
import { inChunks } from "../../util/time/turns.ts";
import { noteNamespaces } from "../sharding.ts";
import { throwOwnError, type Write } from "./write.ts";

export interface WritesOf {
  readonly collection: Collection;
  readonly writes: Write[];
}

/** This is the wire version of MongoDB 8.0, the first that can write to several collections with one command. */
const WIRE_VERSION = 25;
/** CommandNotFound, CommandNotSupported: an older primary has taken over, or an upgrade to 8.0 is not finished. */
const NO_SUCH_COMMAND: readonly unknown[] = [59, 115];

const hasBulkWrite = new WeakMap<MongoClient, boolean>();

export async function sendWrites(
  client: MongoClient,
  session: ClientSession,
  all: readonly WritesOf[],
): Promise<void> {
  noteNamespaces(
    client,
    session,
    all.map(({ collection }) => collection.namespace),
  );
  if (needsSeveralCommands(all) && (hasBulkWrite.get(client) ?? (await ask(client))))
    return together(client, session, all);
  for (const some of all) await toCollection(session, some);
}

const needsSeveralCommands = (all: readonly WritesOf[]): boolean =>
  all.length > 1 ||
  all.some(({ writes }) => writes.some(({ name }) => name !== writes[0]?.name));

async function ask(client: MongoClient): Promise<boolean> {
  const { maxWireVersion } = await client.db("admin").command({ hello: 1 });
  const has =
    maxWireVersion >= WIRE_VERSION &&
    typeof client.bulkWrite === "function" &&
    !client.options.autoEncryption;
  hasBulkWrite.set(client, has);
  return has;
}

async function toCollection(
  session: ClientSession,
  { collection, writes }: WritesOf,
): Promise<void> {
  // The methods of a guarded collection would queue behind these very writes.
  const { insertOne, bulkWrite }: Collection = collection.constructor.prototype;
  const [first] = writes;
  if (writes.length === 1 && first?.name === "insertOne")
    return void (await insertOne
      .call(collection, first.document, { session })
      .catch((error: unknown) => throwOwnError(error, collection, first)));
  for await (const some of inChunks(writes)) {
    const operations = some.map(({ name, ...write }) => ({ [name]: write }));
    await bulkWrite
      .call(collection, operations as AnyBulkWriteOperation[], { session })
      .catch((error: unknown) => {
        const [refused] =
          error instanceof MongoBulkWriteError ? [error.writeErrors].flat() : [];
        return throwOwnError(error, collection, refused && some[refused.index]);
      });
  }
}

async function together(
  client: MongoClient,
  session: ClientSession,
  all: readonly WritesOf[],
): Promise<void> {
  const models = all.flatMap(({ collection: { namespace }, writes }) =>
    writes.map((write) => ({ namespace, ...write })),
  );
  for await (const some of inChunks(models)) {
    try {
      await client.bulkWrite(some as AnyClientBulkWriteModel<Document>[], { session });
    } catch (error) {
      if (!(error instanceof MongoClientBulkWriteError)) throw error;
      // The driver's wrapper has neither the code nor the labels by which a transaction is tried again.
      const [refused] = error.writeErrors;
      if (!refused) throw ofCommand(client, error.cause ?? error);
      const [index, { code, message }] = refused;
      const of = all.find((one) => one.collection.namespace === some[index]?.namespace);
      await throwOwnError(
        new MongoServerError({ code, message }),
        of?.collection,
        some[index],
      );
    }
  }
}

/** If the server does not know the command, the transaction starts again and does without it. */
function ofCommand(client: MongoClient, error: Error): Error {
  if (error instanceof MongoServerError && NO_SUCH_COMMAND.includes(error.code)) {
    hasBulkWrite.set(client, false);
    error.addErrorLabel("TransientTransactionError");
  }
  return error;
}
