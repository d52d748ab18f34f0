/**
 * Stores the results of publishing in MongoDB, in batches and separately for each database. The published rows of a
 * batch are listed in one document, the receipt. If a row was unroutable, was rejected or has failed, the reason is
 * stored in the row instead.
 *
 * A failed write is retried for as long as this relay is the leader. Until it succeeds, the change stream's saved
 * resume token does not move past these rows.
 */
import {
  type PendingReceipt,
  ReceiptBatches,
  type ReceiptWriterOptions,
} from "./receipt-batches.ts";

export class ReceiptWriter {
  readonly #options: ReceiptWriterOptions;
  readonly #batchesByDatabase = new Map<string, ReceiptBatches>();

  constructor(options: ReceiptWriterOptions) {
    this.#options = options;
  }

  get pending(): number {
    return this.#countPending(() => true);
  }
  /** The number of rows whose results can't be stored yet, because the writes to their database are failing. */
  get stuckCount(): number {
    return this.#countPending((batches) => batches.isStuck);
  }

  isStuck(database: string): boolean {
    return this.#batchesByDatabase.get(database)?.isStuck ?? false;
  }

  add(receipt: PendingReceipt): void {
    const { database } = receipt;
    this.#batchesByDatabase
      .getOrInsertComputed(database, () => new ReceiptBatches(database, this.#options))
      .add(receipt);
  }

  /** Drops the results that are not stored yet. The next leader finds these rows unpublished, and sends them again. */
  clear(): void {
    for (const batches of this.#batchesByDatabase.values()) batches.clear();
  }

  #countPending(predicate: (batches: ReceiptBatches) => boolean): number {
    let sum = 0;
    for (const batches of this.#batchesByDatabase.values())
      if (predicate(batches)) sum += batches.pending;
    return sum;
  }
}
