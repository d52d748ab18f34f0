/**
 * Sends buffered writes to several collections. MongoDB 8 can take the writes to all collections in one command,
 * whereas older servers need separate commands for each collection. In both cases, a failed insert that was awaited
 * throws the same error as if it had been sent alone.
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
import { inChunks } from "../../util/time/chunks.ts";
import { recordNamespaces } from "../sharding.ts";
import { throwAsSingleWriteError, type Write } from "./write.ts";

export interface CollectionWrites {
  readonly collection: Collection;
  readonly writes: Write[];
}

/** The wire version of MongoDB 8.0, which is the first server that can write to several collections with one command. */
const BULK_WRITE_WIRE_VERSION = 25;
/**
 * The error codes CommandNotFound and CommandNotSupported. They occur if an older server has become the primary, or an
 * upgrade to MongoDB 8.0 is not finished.
 */
const UNKNOWN_COMMAND_CODES: readonly unknown[] = [59, 115];

const hasBulkWrite = new WeakMap<MongoClient, boolean>();

export async function sendWrites(
  client: MongoClient,
  session: ClientSession,
  writeGroups: readonly CollectionWrites[],
): Promise<void> {
  recordNamespaces(
    client,
    session,
    writeGroups.map(({ collection }) => collection.namespace),
  );
  if (
    needsSeveralCommands(writeGroups) &&
    (hasBulkWrite.get(client) ?? (await detectBulkWrite(client)))
  )
    return sendClientBulkWrite(client, session, writeGroups);
  for (const group of writeGroups) await sendToCollection(session, group);
}

const needsSeveralCommands = (writeGroups: readonly CollectionWrites[]): boolean =>
  writeGroups.length > 1 ||
  writeGroups.some(({ writes }) => writes.some(({ name }) => name !== writes[0]?.name));

async function detectBulkWrite(client: MongoClient): Promise<boolean> {
  const { maxWireVersion } = await client.db("admin").command({ hello: 1 });
  const isSupported =
    maxWireVersion >= BULK_WRITE_WIRE_VERSION &&
    typeof client.bulkWrite === "function" &&
    !client.options.autoEncryption;
  hasBulkWrite.set(client, isSupported);
  return isSupported;
}

async function sendToCollection(
  session: ClientSession,
  { collection, writes }: CollectionWrites,
): Promise<void> {
  // The driver's original methods are used. The collection's wrapped methods would wait in the transaction's queue
  // behind these same writes, and so would never run.
  const { insertOne, bulkWrite }: Collection = collection.constructor.prototype;
  const [firstWrite] = writes;
  if (writes.length === 1 && firstWrite?.name === "insertOne")
    return void (await insertOne
      .call(collection, firstWrite.document, { session })
      .catch((error: unknown) => throwAsSingleWriteError(error, collection, firstWrite)));
  for await (const chunk of inChunks(writes)) {
    const operations = chunk.map(({ name, ...write }) => ({ [name]: write }));
    await bulkWrite
      .call(collection, operations as AnyBulkWriteOperation[], { session })
      .catch((error: unknown) => {
        const [writeError] =
          error instanceof MongoBulkWriteError ? [error.writeErrors].flat() : [];
        return throwAsSingleWriteError(
          error,
          collection,
          writeError && chunk[writeError.index],
        );
      });
  }
}

async function sendClientBulkWrite(
  client: MongoClient,
  session: ClientSession,
  writeGroups: readonly CollectionWrites[],
): Promise<void> {
  const models = writeGroups.flatMap(({ collection: { namespace }, writes }) =>
    writes.map((write) => ({ namespace, ...write })),
  );
  for await (const chunk of inChunks(models)) {
    try {
      await client.bulkWrite(chunk as AnyClientBulkWriteModel<Document>[], { session });
    } catch (error) {
      if (!(error instanceof MongoClientBulkWriteError)) throw error;
      // The underlying error is thrown, because the driver's wrapper lacks the code and the labels that decide whether
      // a transaction is retried.
      const [writeError] = error.writeErrors;
      if (!writeError) throw handleCommandError(client, error.cause ?? error);
      const [index, { code, message }] = writeError;
      const failedGroup = writeGroups.find(
        (group) => group.collection.namespace === chunk[index]?.namespace,
      );
      await throwAsSingleWriteError(
        new MongoServerError({ code, message }),
        failedGroup?.collection,
        chunk[index],
      );
    }
  }
}

/**
 * Returns the error to throw when the whole `bulkWrite` command has failed. If the server does not know that command,
 * the error is labelled as transient, so that the transaction is retried without the command.
 */
function handleCommandError(client: MongoClient, error: Error): Error {
  if (error instanceof MongoServerError && UNKNOWN_COMMAND_CODES.includes(error.code)) {
    hasBulkWrite.set(client, false);
    error.addErrorLabel("TransientTransactionError");
  }
  return error;
}
