/**
 * The change stream over all outboxes. When it ends, it is reopened after the last event read, or at the present if the
 * server no longer knows that event.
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
import type { Logger } from "../contracts/tools.ts";
import { ownName } from "../mongo/own-collection.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { isUnauthorized, messageOfError } from "../util/errors/failure.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { ReadAheadBuffer } from "./read-ahead-buffer.ts";
import { isSamePosition, StreamPosition, type Verdict } from "./stream-position.ts";
import type { BarrierRow } from "./sweep.ts";
import { LONGEST_TRANSACTION_MS } from "./sweep-range.ts";

export type Insert = ChangeStreamInsertDocument<OutboxRow & Partial<BarrierRow>>;

export interface ChangeStreamReaderOptions {
  client: MongoClient;
  logger: Logger;
  /** All databases whose `outbox` is watched, including the relay's own. */
  databases: readonly string[];
  /** Starting point. undefined: now. */
  token: ResumeToken | undefined;
  mayGoOn: () => boolean;
  /** Resolves when another event can be accepted. undefined: immediately. */
  room: () => Promise<void> | undefined;
  onInsert: (change: Insert) => void;
  /** The stream has lost its position, so everything until now must be swept. */
  onLost: () => Promise<void>;
}

/**
 * The filter of the stream, which MongoDB tests on every oplog entry. A filter on `ns` becomes some forty regular
 * expressions (22 µs per entry); a field takes one comparison (5 µs). A foreign document of 16 MiB that passes the
 * filter would end the stream, so it requires three fields that only our rows have together. Most documents fail at the
 * first. The namespace is checked afterwards in our code.
 */
export const LOOKS_LIKE_A_ROW = {
  operationType: "insert",
  "fullDocument.meta": { $exists: true },
  "fullDocument.eventId": { $exists: true },
  "fullDocument.body": { $exists: true },
};
/** `ns` is missing in fragments of a split change event. They can be ignored, because our rows are too small to be split. */
export const isRowOf = (
  databases: readonly string[],
  { ns }: Partial<Pick<Insert, "ns">>,
  outbox = OUTBOX,
): boolean => ns?.coll === outbox && databases.includes(ns.db);
/** A restored row keeps its old `arrived`. So a row is from a backup if it is older than any transaction can last. */
export const isFromBackup = ({ clusterTime, fullDocument: row }: Insert): boolean =>
  row.arrived
    ? ((clusterTime?.t ?? 0) - row.arrived.t) * 1_000 > LONGEST_TRANSACTION_MS
    : Boolean(row.publishedAt);
/** Since MongoDB 7.0, oversized change events can be split instead of ending the stream. */
export const streamOf = (version: string): Document[] => [
  { $match: LOOKS_LIKE_A_ROW },
  ...(Number.parseInt(version, 10) >= 7 ? [{ $changeStreamSplitLargeEvent: {} }] : []),
];
/** Limits for events read in advance: about one batch of the stream. */
const READ_AHEAD = { items: 1_000, bytes: 8 * 1024 * 1024 };

/** Why the stream does not work. Health checks show it to anybody, so it does not quote MongoDB. */
export interface StreamFault {
  message: string;
  remedy: string;
}

const UNAUTHORIZED: StreamFault = {
  message: "The relay may not read the change stream, so events are late",
  remedy:
    "allow its user find and changeStream on all databases, or give the relay and all services one database",
};
const FAILING: StreamFault = {
  message: "The change stream keeps failing, so events are late",
  remedy: "remove the cause that the relay's log names",
};

export class ChangeStreamReader {
  readonly #options: ChangeStreamReaderOptions;
  readonly #ahead = new ReadAheadBuffer<Insert>(READ_AHEAD);
  #stream: ChangeStream<OutboxRow, Insert> | undefined;
  /** Position of the stream: the last event, or what the server has scanned since. */
  #readToken: ResumeToken | undefined;
  readonly #position = new StreamPosition<ResumeToken>();
  #pipeline: Document[] = [];
  #progressAt = performance.now();
  readonly #errorLog = new LogThrottle();
  #lostPositions = 0;
  #fault: StreamFault | undefined;
  /** Set if the user may not watch the whole server, and this database has all outboxes. */
  #onlyDatabase: string | undefined;
  readonly #closing = new AbortController();
  #from: { resumeAfter: ResumeToken } | { startAtOperationTime: Timestamp } | undefined;

  constructor(options: ChangeStreamReaderOptions) {
    this.#options = options;
    this.#readToken = options.token;
  }

  /** The stream's own position. undefined while some events have not been handed over yet. */
  get idleToken(): ResumeToken | undefined {
    return this.#ahead.isEmpty ? this.#stream?.resumeToken : undefined;
  }

  /** Milliseconds since it last read or handed over an event, or learned that there is none. */
  get stalledMs(): number {
    return performance.now() - this.#progressAt;
  }
  get fault(): StreamFault | undefined {
    return this.#fault;
  }
  /** How often the stream could not resume at its position, and restarted at the present. */
  get lostPlaces(): number {
    return this.#lostPositions;
  }

  /** Determines the starting point: everything committed afterwards will be read. */
  async begin(): Promise<void> {
    const { token, client } = this.#options;
    const { version } = await client.db("admin").command({ buildInfo: 1 });
    this.#pipeline = streamOf(String(version));
    this.#from = token
      ? { resumeAfter: token }
      : { startAtOperationTime: await this.#operationTime() };
  }

  /** Reads until it is told to stop. */
  async read(): Promise<void> {
    await Promise.all([this.#readOn(), this.#handOver()]);
  }

  close(): void {
    this.#closing.abort();
    this.#ahead.close();
    void this.#stream?.close().catch(() => {});
  }

  async #handOver(): Promise<void> {
    const { mayGoOn, room, onInsert } = this.#options;
    while (mayGoOn()) {
      // Avoids an event-loop turn per event if there is room.
      const full = room();
      if (full) await full;
      if (!mayGoOn()) return;
      const change = this.#ahead.take();
      if (change) {
        this.#progressAt = performance.now();
        onInsert(change);
      } else await this.#ahead.arrival();
    }
  }

  async #readOn(): Promise<void> {
    while (this.#options.mayGoOn()) {
      try {
        await this.#readStream();
      } catch (error) {
        if (!this.#options.mayGoOn()) return;
        await this.#afterError(error);
      }
    }
  }

  async #readStream(): Promise<void> {
    const { mayGoOn, client, databases } = this.#options;
    const outbox = ownName(client.db("admin"), OUTBOX);
    const stream = this.#watch();
    this.#stream = stream;
    try {
      while (mayGoOn()) {
        if (!this.#ahead.hasRoom) await this.#ahead.room();
        if (!mayGoOn()) return;
        const change = await stream.tryNext();
        if (!mayGoOn()) return;
        if (this.#onlyDatabase && !change && stream.closed)
          throw new Error("its database was dropped");
        this.#gotTo(change?._id ?? stream.resumeToken, change !== null);
        if (change && isRowOf(databases, change, outbox))
          this.#ahead.push(change, change.fullDocument.body.length);
      }
    } finally {
      await stream.close().catch(() => {});
    }
  }

  /**
   * Notes the stream's position. After a failure, an empty response counts as progress only if the server has scanned further,
   * because the stream may still stand before the entry that made it fail.
   */
  #gotTo(token: ResumeToken | undefined, isEvent: boolean): void {
    if (isEvent || !isSamePosition(token, this.#readToken)) this.#position.progressed();
    this.#fault = undefined;
    if (this.#position.failures === 0) this.#progressAt = performance.now();
    this.#readToken = token ?? this.#readToken;
  }

  #watch(): ChangeStream<OutboxRow, Insert> {
    const { client } = this.#options;
    const source = this.#onlyDatabase ? client.db(this.#onlyDatabase) : client;
    return source.watch<OutboxRow, Insert>(this.#pipeline, {
      batchSize: 1_000,
      maxAwaitTimeMS: 1_000,
      ...this.#from,
    });
  }

  async #afterError(error: unknown): Promise<void> {
    const [first, ...others] = new Set(this.#options.databases);
    if (isUnauthorized(error) && others.length === 0 && this.#onlyDatabase !== first) {
      this.#onlyDatabase = first;
      return;
    }
    const verdict = this.#position.failed(error, this.#readToken);
    this.#tell(error, verdict);
    if (isUnauthorized(error)) this.#fault = UNAUTHORIZED;
    else if (this.#position.failures > 2) this.#fault = FAILING;
    if (verdict === "lost") {
      this.#lostPositions += 1;
      this.#readToken = undefined;
    }
    await delay(this.#position.pauseMs, undefined, {
      signal: this.#closing.signal,
    }).catch(() => {});
    if (!this.#options.mayGoOn()) return;
    if (verdict === "lost") {
      this.#from = { startAtOperationTime: await this.#operationTime() };
      await this.#options.onLost();
    } else if (this.#readToken) this.#from = { resumeAfter: this.#readToken };
  }

  /** Logged once, then once a minute, because the error may persist until somebody fixes its cause. */
  #tell(error: unknown, verdict: Verdict): void {
    if (!this.#errorLog.isDue(this.#position.failures <= 2)) return;
    const then =
      verdict === "lost"
        ? "it can't continue there, so it restarts at the present, and the sweep publishes the gap"
        : "reopening it";
    const remedy = isUnauthorized(error) ? ` Remedy: ${UNAUTHORIZED.remedy}.` : "";
    this.#options.logger.warn(
      `Relay: change stream ended (${messageOfError(error)}), ${this.#position.failures} failures without progress; ${then}.${remedy}`,
    );
  }

  async #operationTime(): Promise<Timestamp> {
    const reply = await this.#options.client.db("admin").command({ ping: 1 });
    return reply.operationTime as Timestamp;
  }
}
