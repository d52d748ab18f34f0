/**
 * Reads the new rows of all outboxes from one MongoDB change stream. If the stream ends, it is reopened after the last
 * event that was read. If MongoDB can't resume there, the stream restarts at the current time.
 */
import { setTimeout as delay } from "node:timers/promises";
import type {
  ChangeStream,
  ChangeStreamInsertDocument,
  Document,
  MongoClient,
  ResumeToken,
  Timestamp,
} from "mongodb";
import type { Logger } from "../base/contracts/tools.ts";
import { toPrefixedName } from "../base/mongo/library-collection.ts";
import { isUnauthorized, messageOfError } from "../base/util/errors/failure.ts";
import { LogThrottle } from "../base/util/process/repeats.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { ReadAheadBuffer } from "./read-ahead-buffer.ts";
import {
  isSamePosition,
  StreamPosition,
  type StreamRecovery,
} from "./stream-position.ts";
import type { BarrierRow } from "./sweep.ts";
import { LONGEST_TRANSACTION_MS } from "./sweep-range.ts";

export type InsertEvent = Pick<
  ChangeStreamInsertDocument<OutboxRow & Partial<BarrierRow>>,
  "_id" | "ns" | "clusterTime" | "fullDocument"
>;

export interface ChangeStreamReaderOptions {
  client: MongoClient;
  logger: Logger;
  /** The names of all databases whose `outbox` collection is watched, including the relay's own database. */
  databases: readonly string[];
  /** The resume token after which reading starts. If it is undefined, reading starts at the current time. */
  token: ResumeToken | undefined;
  shouldContinue: () => boolean;
  /**
   * Returns a promise that resolves when `onInsert` can accept another event, or undefined if there is no need to wait.
   */
  waitForCapacity: () => Promise<void> | undefined;
  onInsert: (change: InsertEvent) => void;
  /**
   * Called when the stream could not resume and restarts at the current time. The caller must find the skipped rows in
   * the outboxes.
   */
  onPositionLost: () => Promise<void>;
}

/**
 * The change stream's filter for inserts of outbox rows. It tests fields instead of the collection name, because
 * MongoDB applies it to every oplog entry. Testing fields takes 5 µs per entry, while a filter on `ns` becomes about
 * forty regular expressions (22 µs). `isOutboxInsert` checks the collection name afterwards.
 *
 * The filter requires three fields that only our rows have together, because another application's 16 MiB document
 * would end the stream if it matched. Most documents already fail the test for the first field.
 */
export const OUTBOX_ROW_FILTER = {
  operationType: "insert",
  "fullDocument.meta": { $exists: true },
  "fullDocument.eventId": { $exists: true },
  "fullDocument.body": { $exists: true },
};
/**
 * Returns whether a change event comes from the outbox of one of the databases. The fragments of an oversized change
 * event may lack `ns`. They are ignored, because an outbox row is too small to be split into fragments.
 */
export const isOutboxInsert = (
  databases: readonly string[],
  { ns }: Partial<Pick<InsertEvent, "ns">>,
  outbox = OUTBOX,
): boolean => ns?.coll === outbox && databases.includes(ns.db);
/**
 * Returns whether an outbox row was inserted by restoring a backup. `arrived` is the time of the row's original insert.
 * If that is longer before this commit than any transaction can last, the row was restored. So was a row without
 * that field, which the next start converts.
 */
export const isFromBackup = ({ clusterTime, fullDocument: row }: InsertEvent): boolean =>
  ((clusterTime?.t ?? 0) - (row.arrived?.t ?? 0)) * 1_000 > LONGEST_TRANSACTION_MS;
/**
 * Builds the stream's pipeline for a MongoDB version. From 7.0 on, it splits oversized events, which would otherwise
 * end the stream.
 */
export const buildStreamPipeline = (version: string): Document[] => [
  { $match: OUTBOX_ROW_FILTER },
  // The other fields, such as the id of the inserting session, would only have to be parsed.
  { $project: { ns: 1, clusterTime: 1, fullDocument: 1 } },
  ...(Number.parseInt(version, 10) >= 7 ? [{ $changeStreamSplitLargeEvent: {} }] : []),
];
/** Limits the change events that are buffered ahead of the publisher to about one batch of the stream. */
const READ_AHEAD_LIMITS = { items: 1_000, bytes: 8 * 1024 * 1024 };

/**
 * Explains why the change stream does not work. Anybody can read it in the health check, so it never quotes MongoDB's
 * error.
 */
export interface StreamFault {
  message: string;
  remedy: string;
}

const UNAUTHORIZED_FAULT: StreamFault = {
  message: "The relay may not read the change stream, so events are late",
  remedy:
    "allow its user find and changeStream on all databases, or give the relay and all services one database",
};
const REPEATED_FAILURE_FAULT: StreamFault = {
  message: "The change stream keeps failing, so events are late",
  remedy: "remove the cause that the relay's log names",
};

export class ChangeStreamReader {
  readonly #options: ChangeStreamReaderOptions;
  readonly #buffer = new ReadAheadBuffer<InsertEvent>(READ_AHEAD_LIMITS);
  #stream: ChangeStream<OutboxRow, InsertEvent> | undefined;
  /**
   * The resume token up to which the stream has been read. It belongs to the last event, or to a later position if
   * MongoDB has reported no events since.
   */
  #readToken: ResumeToken | undefined;
  readonly #position = new StreamPosition<ResumeToken>();
  #pipeline: Document[] = [];
  #lastProgressAt = performance.now();
  readonly #errorLog = new LogThrottle();
  #lostPositions = 0;
  #fault: StreamFault | undefined;
  /**
   * The database to watch instead of the whole server. It is set if the MongoDB user may not watch the server, and one
   * database has all outboxes.
   */
  #singleDatabase: string | undefined;
  readonly #closing = new AbortController();
  #startOptions:
    | { resumeAfter: ResumeToken }
    | { startAtOperationTime: Timestamp }
    | undefined;

  constructor(options: ChangeStreamReaderOptions) {
    this.#options = options;
    this.#readToken = options.token;
  }

  /**
   * The stream's current resume token. It is undefined while events are still buffered, because resuming from it would
   * skip them.
   */
  get idleToken(): ResumeToken | undefined {
    return this.#buffer.isEmpty ? this.#stream?.resumeToken : undefined;
  }

  /**
   * The milliseconds since the stream last made progress: it read or dispatched an event, or MongoDB replied that there
   * is none.
   */
  get stalledMs(): number {
    return performance.now() - this.#lastProgressAt;
  }
  get fault(): StreamFault | undefined {
    return this.#fault;
  }
  /** How often the stream could not resume at its position, and restarted at the current time. */
  get lostPositions(): number {
    return this.#lostPositions;
  }

  /** Determines where the stream starts. Every row that is committed after this call will be read. */
  async prepare(): Promise<void> {
    const { token, client } = this.#options;
    const { version } = await client.db("admin").command({ buildInfo: 1 });
    this.#pipeline = buildStreamPipeline(String(version));
    this.#startOptions = token
      ? { resumeAfter: token }
      : { startAtOperationTime: await this.#readClusterTime() };
  }

  /** Reads the stream and passes each new outbox row to `onInsert`, until `shouldContinue` returns false. */
  async read(): Promise<void> {
    await Promise.all([this.#readLoop(), this.#dispatchLoop()]);
  }

  close(): void {
    this.#closing.abort();
    this.#buffer.close();
    void this.#stream?.close().catch(() => {});
  }

  async #dispatchLoop(): Promise<void> {
    const { shouldContinue, waitForCapacity, onInsert } = this.#options;
    while (shouldContinue()) {
      // Awaits only if the publisher is full, because an `await` for every event would be slow.
      const capacityPromise = waitForCapacity();
      if (capacityPromise) await capacityPromise;
      if (!shouldContinue()) return;
      const change = this.#buffer.take();
      if (change) {
        this.#lastProgressAt = performance.now();
        onInsert(change);
      } else await this.#buffer.waitForItem();
    }
  }

  async #readLoop(): Promise<void> {
    while (this.#options.shouldContinue()) {
      try {
        await this.#readStream();
      } catch (error) {
        if (!this.#options.shouldContinue()) return;
        await this.#handleError(error);
      }
    }
  }

  async #readStream(): Promise<void> {
    const { shouldContinue, client, databases } = this.#options;
    const outbox = toPrefixedName(client.db("admin"), OUTBOX);
    const stream = this.#watch();
    this.#stream = stream;
    try {
      while (shouldContinue()) {
        if (!this.#buffer.hasCapacity) await this.#buffer.waitForCapacity();
        if (!shouldContinue()) return;
        const change = await stream.tryNext();
        if (!shouldContinue()) return;
        if (this.#singleDatabase && !change && stream.closed)
          throw new Error("its database was dropped");
        this.#recordPosition(change?._id ?? stream.resumeToken, change !== null);
        if (change && isOutboxInsert(databases, change, outbox))
          this.#buffer.push(change, change.fullDocument.body.length);
      }
    } finally {
      await stream.close().catch(() => {});
    }
  }

  /**
   * Stores the stream's resume token after a response from MongoDB. The count of failures is reset only if an event has
   * arrived or the token has moved. Otherwise the oplog entry that caused the last failure may still lie ahead.
   */
  #recordPosition(token: ResumeToken | undefined, isEvent: boolean): void {
    if (isEvent || !isSamePosition(token, this.#readToken)) this.#position.onProgress();
    this.#fault = undefined;
    if (this.#position.failures === 0) this.#lastProgressAt = performance.now();
    this.#readToken = token ?? this.#readToken;
  }

  #watch(): ChangeStream<OutboxRow, InsertEvent> {
    const { client } = this.#options;
    const source = this.#singleDatabase ? client.db(this.#singleDatabase) : client;
    return source.watch<OutboxRow, InsertEvent>(this.#pipeline, {
      batchSize: 1_000,
      maxAwaitTimeMS: 1_000,
      ...this.#startOptions,
    });
  }

  async #handleError(error: unknown): Promise<void> {
    const [firstDatabase, ...otherDatabases] = new Set(this.#options.databases);
    if (
      isUnauthorized(error) &&
      otherDatabases.length === 0 &&
      this.#singleDatabase !== firstDatabase
    ) {
      this.#singleDatabase = firstDatabase;
      return;
    }
    const recovery = this.#position.onFailure(error, this.#readToken);
    this.#logError(error, recovery);
    if (isUnauthorized(error)) this.#fault = UNAUTHORIZED_FAULT;
    else if (this.#position.failures > 2) this.#fault = REPEATED_FAILURE_FAULT;
    if (recovery === "lost") {
      this.#lostPositions += 1;
      this.#readToken = undefined;
    }
    await delay(this.#position.pauseMs, undefined, {
      signal: this.#closing.signal,
    }).catch(() => {});
    if (!this.#options.shouldContinue()) return;
    if (recovery === "lost") {
      this.#startOptions = { startAtOperationTime: await this.#readClusterTime() };
      await this.#options.onPositionLost();
    } else if (this.#readToken) this.#startOptions = { resumeAfter: this.#readToken };
  }

  /**
   * Logs the first two failures in a row, and then one a minute, because the error may persist until somebody fixes its
   * cause.
   */
  #logError(error: unknown, recovery: StreamRecovery): void {
    if (!this.#errorLog.isDue(this.#position.failures <= 2)) return;
    const nextStep =
      recovery === "lost"
        ? "it can't continue there, so it restarts at the present, and the sweep publishes the gap"
        : "reopening it";
    const remedy = isUnauthorized(error) ? ` Remedy: ${UNAUTHORIZED_FAULT.remedy}.` : "";
    this.#options.logger.warn(
      `Relay: change stream ended (${messageOfError(error)}), ${this.#position.failures} failures without progress; ${nextStep}.${remedy}`,
    );
  }

  async #readClusterTime(): Promise<Timestamp> {
    const reply = await this.#options.client.db("admin").command({ ping: 1 });
    return reply.operationTime as Timestamp;
  }
}
