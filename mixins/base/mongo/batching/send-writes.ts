/**
 * Sends buffered writes to several collections. MongoDB 8 can take the writes to all collections in one command,
 * whereas older servers need separate commands for each collection. The commands are built here, because the driver's
 * bulk methods drop the details of a failed write, such as `keyValue`.
 */
import {
  BSON,
  type ClientSession,
  type Collection,
  type Document,
  type MongoClient,
  MongoServerError,
  type RunCommandOptions,
} from "mongodb";
import { CHUNK_SIZE } from "../../util/time/chunks.ts";
import { recordNamespaces } from "../sharding.ts";
import {
  type TargetedWrite,
  throwWriteError,
  toDriverError,
  type Write,
} from "./write.ts";

export interface CollectionWrites {
  readonly collection: Collection;
  readonly writes: Write[];
}

/** The writes of one command. If `bytes` is above `MAX_COMMAND_BYTES`, the driver's own method sends them. */
interface Command {
  readonly writes: [TargetedWrite, ...TargetedWrite[]];
  bytes: number;
}

/** The wire version of MongoDB 8.0, which is the first server that can write to several collections with one command. */
const BULK_WRITE_WIRE_VERSION = 25;
/**
 * The error codes CommandNotFound and CommandNotSupported. They occur if an older server has become the primary, or an
 * upgrade to MongoDB 8.0 is not finished.
 */
const UNKNOWN_COMMAND_CODES: readonly unknown[] = [59, 115];
/** Half of MongoDB's limit for a command, which leaves room for everything besides the writes' own values. */
const MAX_COMMAND_BYTES = 8 * 1024 * 1024;
/** The options that a command takes unchanged for each of its updates or deletes, with the types that they may have. */
const DELETE_OPTIONS: Document = { collation: ["object"], hint: ["string", "object"] };
const UPDATE_OPTIONS: Document = {
  ...DELETE_OPTIONS,
  upsert: ["boolean"],
  arrayFilters: ["object"],
};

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
  const mayMix =
    needsSeveralCommands(writeGroups) &&
    (hasBulkWrite.get(client) ?? (await detectBulkWrite(client)));
  for (const { writes, bytes } of splitIntoCommands(writeGroups, mayMix)) {
    await (bytes > MAX_COMMAND_BYTES
      ? sendThroughDriver(session, writes).catch((error: unknown) =>
          throwWriteError(error, writes[0]),
        )
      : sendCommand(client, session, writes, mayMix));
  }
}

async function sendCommand(
  client: MongoClient,
  session: ClientSession,
  writes: Command["writes"],
  mayMix: boolean,
): Promise<void> {
  for (const { write } of writes)
    if (write.name === "insertOne")
      write.document._id ??= client.options.pkFactory.createPk();
  const options = { ...writes[0].collection.bsonOptions, raw: false, session };
  const report = await (mayMix
    ? sendBulkWrite(client, writes, options)
    : sendToCollection(writes, options));
  if (!report) return;
  const failed = writes[Number(report.idx ?? report.index)] ?? writes[0];
  throwWriteError(toDriverError(failed.write, report), failed);
}

const needsSeveralCommands = (writeGroups: readonly CollectionWrites[]): boolean =>
  writeGroups.length > 1 ||
  writeGroups.some(({ writes }) => writes.some(({ name }) => name !== writes[0]?.name));

async function detectBulkWrite(client: MongoClient): Promise<boolean> {
  const { maxWireVersion } = await client.db("admin").command({ hello: 1 });
  const isSupported =
    maxWireVersion >= BULK_WRITE_WIRE_VERSION && !client.options.autoEncryption;
  hasBulkWrite.set(client, isSupported);
  return isSupported;
}

/** @param mayMix whether a command may have different kinds of writes, and writes to different collections */
function* splitIntoCommands(
  writeGroups: readonly CollectionWrites[],
  mayMix: boolean,
): Generator<Command> {
  let command: Command | undefined;
  for (const { collection, writes } of writeGroups)
    for (const write of writes) {
      const bytes = measure(write);
      if (command && fits(command, { collection, write }, bytes, mayMix)) {
        command.writes.push({ collection, write });
        command.bytes += bytes;
      } else {
        if (command) yield command;
        command = { writes: [{ collection, write }], bytes };
      }
    }
  if (command) yield command;
}

function fits(
  command: Command,
  { collection, write }: TargetedWrite,
  bytes: number,
  mayMix: boolean,
): boolean {
  const [first] = command.writes;
  if (command.writes.length >= CHUNK_SIZE) return false;
  if (command.bytes > MAX_COMMAND_BYTES)
    return write.call !== undefined && write.call === first.write.call;
  return (
    command.bytes + bytes <= MAX_COMMAND_BYTES &&
    (mayMix || (collection === first.collection && write.name === first.write.name))
  );
}

/**
 * Returns the size of a write's values in bytes. The size is infinite if the write has an unusual option or an invalid
 * argument, so that the driver applies that option or throws its own error.
 */
function measure(write: Write): number {
  const options = write.call?.options;
  const types = "update" in write ? UPDATE_OPTIONS : DELETE_OPTIONS;
  const subject = write.name === "insertOne" ? write.document : write.filter;
  const isUsual =
    isDocument(subject) &&
    (!("update" in write) || [write.update].flat().some(startsWithOperator)) &&
    Object.entries(options ?? {}).every(
      ([key, value]) => write.name !== "insertOne" && types[key]?.includes(typeof value),
    );
  try {
    if (isUsual)
      return (
        BSON.calculateObjectSize(subject) +
        ("update" in write ? BSON.calculateObjectSize(write.update) : 0) +
        (options ? BSON.calculateObjectSize(options) : 0)
      );
  } catch {
    // The driver throws the same error when the write has its turn.
  }
  return Number.POSITIVE_INFINITY;
}

const isDocument = (value: unknown): value is Document =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const startsWithOperator = (update: unknown): boolean => {
  const [key = ""] = isDocument(update) ? Object.keys(update) : [];
  return key.startsWith("$") && (update as Document)[key] !== undefined;
};

/** Sends one write, or several documents of one `insertMany`, with the driver's own method. */
async function sendThroughDriver(
  session: ClientSession,
  writes: Command["writes"],
): Promise<unknown> {
  const [{ collection, write }] = writes;
  const options = { ...write.call?.options, session };
  // The driver's original methods are used. The collection's wrapped methods would wait in the transaction's queue
  // behind these same writes, and so would never run.
  const send = (method: string, ...args: unknown[]): unknown =>
    collection.constructor.prototype[method].call(collection, ...args, options);
  if (write.call?.method === "insertMany")
    return send(
      "bulkWrite",
      writes.map(({ write }) => ({ insertOne: write })),
    );
  if (write.name === "insertOne") return send(write.name, write.document);
  return "update" in write
    ? send(write.name, write.filter, write.update)
    : send(write.name, write.filter);
}

/** Sends writes of one kind to one collection, and returns the server's report of the failed write, if any. */
async function sendToCollection(
  writes: Command["writes"],
  options: RunCommandOptions,
): Promise<Document | undefined> {
  const [
    {
      collection,
      write: { name },
    },
  ] = writes;
  const statements = writes.map(({ write }) => {
    if (write.name === "insertOne") return write.document;
    const multi = write.name.endsWith("Many");
    return "update" in write
      ? { q: write.filter, u: write.update, multi, ...write.call?.options }
      : { q: write.filter, limit: multi ? 0 : 1, ...write.call?.options };
  });
  const kind = name.replace(/One|Many/, "");
  const command = {
    [kind]: collection.collectionName,
    [kind === "insert" ? "documents" : `${kind}s`]: statements,
  };
  return (await collection.db.command(command, options)).writeErrors?.[0];
}

/** Sends writes to any collections, and returns the server's report of the failed write, if any. */
async function sendBulkWrite(
  client: MongoClient,
  writes: Command["writes"],
  options: RunCommandOptions,
): Promise<Document | undefined> {
  const namespaces = [...new Set(writes.map(({ collection }) => collection.namespace))];
  const operations = writes.map(({ collection, write }) => {
    const target = namespaces.indexOf(collection.namespace);
    if (write.name === "insertOne") return { insert: target, document: write.document };
    const selection = { filter: write.filter, multi: write.name.endsWith("Many") };
    return "update" in write
      ? { update: target, ...selection, updateMods: write.update, ...write.call?.options }
      : { delete: target, ...selection, ...write.call?.options };
  });
  const command = {
    bulkWrite: 1,
    errorsOnly: true,
    ops: operations,
    nsInfo: namespaces.map((ns) => ({ ns })),
  };
  try {
    const { cursor } = await writes[0].collection.db.admin().command(command, options);
    return cursor.firstBatch[0];
  } catch (error) {
    // If the server does not know the command, the transaction is retried without it.
    if (error instanceof MongoServerError && UNKNOWN_COMMAND_CODES.includes(error.code)) {
      hasBulkWrite.set(client, false);
      error.addErrorLabel("TransientTransactionError");
    }
    throw error;
  }
}
