/**
 * Writes the receipts of one database in batches. A receipt is a document that lists the outbox rows that RabbitMQ has
 * confirmed. Each database has its own batches, so that a database whose writes fail does not delay the others.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Db, MongoClient, Timestamp } from "mongodb";
import type { Outcome } from "../base/amqp/publisher.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { crashPoint } from "../base/util/process/crash-point.ts";
import { LogThrottle } from "../base/util/process/repeats.ts";
import { backOff } from "../base/util/time/back-off.ts";
import { Pause } from "../base/util/time/pause.ts";
import { newId } from "../base/util/values/ids.ts";
import { type ExpectedDelivery, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, SET_BY_SERVER } from "../outbox/row.ts";
import { buildPublishedUpdate, buildUnpublishedUpdate } from "./row-updates.ts";

/** The maximum number of outbox rows whose results are written in one batch. */
const MAX_BATCH_SIZE = 1_000;
/**
 * How long a small batch waits for more rows before it is written. The saved resume token can't move past these rows
 * meanwhile.
 */
const LINGER_MS = 50;
/**
 * How much longer a small batch waits if `mayLinger` allows it. Larger batches help, because each write costs MongoDB
 * about as much as a transaction.
 */
const EXTRA_LINGER_MS = 200;
/**
 * A batch with the results of this many rows is written without waiting for more. The size is well below the default of
 * `relay.window`, the number of unrecorded rows at which the relay pauses publishing.
 */
const FLUSH_SIZE = 200;
const FIRST_RETRY_MS = 200;
const LONGEST_RETRY_MS = 5_000;

export interface PendingReceipt {
  database: string;
  row: ReceiptRow;
  outcome: Outcome;
  /** Called when the row is recorded as published, or when the reason for its failure is stored. */
  onWritten: () => void;
}

/** The fields of an outbox row that are needed to record the result of publishing it. */
export type ReceiptRow = Pick<
  OutboxRow,
  "_id" | "arrived" | "waits" | "eventType" | "target"
>;

export interface ReceiptWriterOptions {
  client: MongoClient;
  epoch: () => number;
  /**
   * Returns whether this relay may still write receipts, the records of published rows. It is called before each batch.
   */
  mayWrite: () => boolean;
  /** Returns whether the writes may be delayed to form larger batches. Without this function, there is no extra delay. */
  mayLinger?: () => boolean;
  /**
   * Returns the services that should receive these rows. The list is stored, so that the relay can later detect lost
   * messages.
   */
  listExpectedEvents?: (rows: readonly ReceiptRow[]) => Promise<ExpectedDelivery[]>;
  /** Called when the writes to a database start to fail, and then once a minute while they keep failing. */
  onError: (error: unknown, database: string) => void;
}

export class ReceiptBatches {
  readonly #options: ReceiptWriterOptions;
  readonly #db: Db;
  #pendingReceipts: PendingReceipt[] = [];
  #isRunning = false;
  #failureCount = 0;
  readonly #errorLog = new LogThrottle();
  readonly #lingerPause = new Pause();

  constructor(database: string, options: ReceiptWriterOptions) {
    this.#db = options.client.db(database);
    this.#options = options;
  }

  get pending(): number {
    return this.#pendingReceipts.length;
  }
  /** Whether the last write to this database has failed. */
  get isStuck(): boolean {
    return this.#failureCount > 0;
  }

  add(receipt: PendingReceipt): void {
    this.#pendingReceipts.push(receipt);
    if (this.#pendingReceipts.length >= FLUSH_SIZE) this.#lingerPause.wake();
    if (!this.#isRunning) void this.#run();
  }

  clear(): void {
    this.#pendingReceipts = [];
    this.#lingerPause.wake();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#pendingReceipts.length > 0) {
      if (this.#pendingReceipts.length < FLUSH_SIZE)
        await this.#lingerPause.wait(LINGER_MS);
      if (this.#pendingReceipts.length < FLUSH_SIZE && this.#options.mayLinger?.())
        await this.#lingerPause.wait(EXTRA_LINGER_MS);
      if (!this.#options.mayWrite()) break;
      await this.#write(this.#pendingReceipts.slice(0, MAX_BATCH_SIZE));
      if (this.isStuck)
        await delay(backOff(this.#failureCount - 1, FIRST_RETRY_MS, LONGEST_RETRY_MS));
    }
    this.#isRunning = false;
  }

  /**
   * Stores the results of one batch of rows. After a failure, the whole batch is retried, because recording a row as
   * published twice does no harm.
   */
  async #write(batch: PendingReceipt[]): Promise<void> {
    crashPoint("relay.before-mark");
    try {
      await this.#send(batch);
    } catch (error) {
      return this.#onWriteError(error);
    }
    crashPoint("relay.after-mark");
    this.#failureCount = 0;
    // Removes the batch from the pending list, unless `clear` has emptied that list during the write.
    if (this.#pendingReceipts[0] === batch[0])
      this.#pendingReceipts.splice(0, batch.length);
    for (const receipt of batch) receipt.onWritten();
  }

  #onWriteError(error: unknown): void {
    const shouldLog = this.#errorLog.isDue(!this.isStuck);
    this.#failureCount++;
    if (shouldLog) this.#options.onError(error, this.#db.databaseName);
  }

  async #send(receipts: PendingReceipt[]): Promise<void> {
    const publishedRows = receipts
      .filter(({ outcome }) => outcome.kind === "routed")
      .map(({ row }) => row);
    if (publishedRows.length > 0) await this.#writeReceipt(publishedRows);
    const changes = [
      ...publishedRows.flatMap(({ _id, waits: waitingSince }) =>
        waitingSince ? buildPublishedUpdate(_id, waitingSince) : [],
      ),
      ...receipts.flatMap(({ row, outcome }) =>
        outcome.kind === "routed"
          ? []
          : buildUnpublishedUpdate(row._id, outcome, new Date()),
      ),
    ];
    if (changes.length > 0)
      await libraryCollection<OutboxRow>(this.#db, OUTBOX).bulkWrite(
        changes.map((updateOne) => ({ updateOne })),
        { ordered: false },
      );
  }

  async #writeReceipt(rows: readonly ReceiptRow[]): Promise<void> {
    const expectedEvents = (await this.#options.listExpectedEvents?.(rows)) ?? [];
    const fields = {
      epoch: this.#options.epoch(),
      rows: rows.map(({ _id }) => _id),
      upTo: computeLatestInsertTime(rows),
      ...(expectedEvents.length > 0 && { expected: expectedEvents }),
    };
    // This is an upsert instead of an insert, because only an update can set a field to the server's time
    // (`$currentDate`).
    await libraryCollection<Receipt>(this.#db, RECEIPTS).updateOne(
      { _id: newId() },
      { $set: fields, $currentDate: { at: true } },
      { upsert: true },
    );
  }
}

const computeLatestInsertTime = (rows: readonly ReceiptRow[]): Timestamp =>
  rows.reduce(
    (latest, { arrived }) => (arrived.greaterThan(latest) ? arrived : latest),
    SET_BY_SERVER,
  );
