/** Writes the receipts of one database in batches, so that a database that refuses writes does not delay the others. */
import { setTimeout as delay } from "node:timers/promises";
import type { Db, MongoClient, Timestamp } from "mongodb";
import type { Outcome } from "../amqp/publisher.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { type Expected, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { ON_ARRIVAL, OUTBOX, type OutboxRow } from "../outbox/row.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { backOff } from "../util/time/back-off.ts";
import { Pause } from "../util/time/pause.ts";
import { newId } from "../util/values/ids.ts";
import { notPublished, nowPublished } from "./row-updates.ts";

/** Maximum batch size. */
const BATCH = 1_000;
/** How long a smaller batch waits for more, in milliseconds. The checkpoint waits as well. */
const LINGER_MS = 50;
/** A batch waits this much longer if `mayLinger` allows it, because a receipt costs MongoDB about as much as a transaction. */
const UNHURRIED_MS = 200;
/** A batch of this size is written at once. It is well below `relay.window`, the limit of rows that wait for a receipt. */
const ENOUGH = 200;
const RETRY_MS = 200;
const LONGEST_RETRY_MS = 5_000;

export interface PendingReceipt {
  database: string;
  row: ReceiptRow;
  outcome: Outcome;
  /** Called when the receipt, or the reason why the row was not published, is durable. */
  onWritten: () => void;
}

/** The part of a row that is needed. */
export type ReceiptRow = Pick<
  OutboxRow,
  "_id" | "arrived" | "waits" | "eventType" | "target"
>;

export interface ReceiptWriterOptions {
  client: MongoClient;
  epoch: () => number;
  /** Whether receipts may still be written. Checked before each batch. */
  mayWrite: () => boolean;
  /** Whether nothing waits for the receipts, so that they may form larger batches. Default: no. */
  mayLinger?: () => boolean;
  listExpected?: (rows: readonly ReceiptRow[]) => Promise<Expected[]>;
  /** Called when a database starts to refuse receipts, and then once a minute. */
  onError: (error: unknown, database: string) => void;
}

export class ReceiptBatches {
  readonly #options: ReceiptWriterOptions;
  readonly #db: Db;
  #pending: PendingReceipt[] = [];
  #running = false;
  #failures = 0;
  readonly #errorLog = new LogThrottle();
  readonly #company = new Pause();

  constructor(database: string, options: ReceiptWriterOptions) {
    this.#db = options.client.db(database);
    this.#options = options;
  }

  get pending(): number {
    return this.#pending.length;
  }
  /** The last write has failed. */
  get isStuck(): boolean {
    return this.#failures > 0;
  }

  add(receipt: PendingReceipt): void {
    this.#pending.push(receipt);
    if (this.#pending.length >= ENOUGH) this.#company.wake();
    if (!this.#running) void this.#run();
  }

  clear(): void {
    this.#pending = [];
    this.#company.wake();
  }

  async #run(): Promise<void> {
    this.#running = true;
    while (this.#pending.length > 0) {
      if (this.#pending.length < ENOUGH) await this.#company.wait(LINGER_MS);
      if (this.#pending.length < ENOUGH && this.#options.mayLinger?.())
        await this.#company.wait(UNHURRIED_MS);
      if (!this.#options.mayWrite()) break;
      await this.#write(this.#pending.slice(0, BATCH));
      if (this.isStuck)
        await delay(backOff(this.#failures - 1, RETRY_MS, LONGEST_RETRY_MS));
    }
    this.#running = false;
  }

  /** The whole batch is repeated after a failure. A second receipt for the same rows does no harm. */
  async #write(batch: PendingReceipt[]): Promise<void> {
    crashPoint("relay.before-mark");
    try {
      await this.#send(batch);
    } catch (error) {
      return this.#failed(error);
    }
    crashPoint("relay.after-mark");
    this.#failures = 0;
    // If `clear` was called in the meantime, nothing is left to remove.
    if (this.#pending[0] === batch[0]) this.#pending.splice(0, batch.length);
    for (const receipt of batch) receipt.onWritten();
  }

  #failed(error: unknown): void {
    const isDue = this.#errorLog.isDue(!this.isStuck);
    this.#failures++;
    if (isDue) this.#options.onError(error, this.#db.databaseName);
  }

  async #send(receipts: PendingReceipt[]): Promise<void> {
    const published = receipts
      .filter(({ outcome }) => outcome.kind === "routed")
      .map(({ row }) => row);
    if (published.length > 0) await this.#writeReceipt(published);
    const changes = [
      ...published.flatMap(({ _id, waits }) => (waits ? nowPublished(_id, waits) : [])),
      ...receipts.flatMap(({ row, outcome }) =>
        outcome.kind === "routed" ? [] : notPublished(row._id, outcome, new Date()),
      ),
    ];
    if (changes.length > 0)
      await ownCollection<OutboxRow>(this.#db, OUTBOX).bulkWrite(
        changes.map((updateOne) => ({ updateOne })),
        { ordered: false },
      );
  }

  async #writeReceipt(rows: readonly ReceiptRow[]): Promise<void> {
    const expected = (await this.#options.listExpected?.(rows)) ?? [];
    const fields = {
      epoch: this.#options.epoch(),
      rows: rows.map(({ _id }) => _id),
      upTo: latestArrival(rows),
      ...(expected.length > 0 && { expected }),
    };
    // An upsert, because only updates can use the server's clock.
    await ownCollection<Receipt>(this.#db, RECEIPTS).updateOne(
      { _id: newId() },
      { $set: fields, $currentDate: { at: true } },
      { upsert: true },
    );
  }
}

/** Rows of earlier versions have no time of arrival. */
const latestArrival = (rows: readonly ReceiptRow[]): Timestamp =>
  rows.reduce(
    (latest, { arrived }) => (arrived?.greaterThan(latest) ? arrived : latest),
    ON_ARRIVAL,
  );
