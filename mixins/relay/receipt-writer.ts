/**
 * Writes receipts in batches, separately from publishing. One receipt covers all published rows of a batch. A row that is
 * unroutable, was refused or has failed gets the reason written into it instead. Databases are independent of each other.
 * A failed write is repeated until it succeeds. Meanwhile the saved resume token does not pass these rows.
 */
import {
  type PendingReceipt,
  ReceiptBatches,
  type ReceiptWriterOptions,
} from "./receipt-batches.ts";

export class ReceiptWriter {
  readonly #options: ReceiptWriterOptions;
  readonly #databases = new Map<string, ReceiptBatches>();

  constructor(options: ReceiptWriterOptions) {
    this.#options = options;
  }

  get pending(): number {
    return this.#sum(() => true);
  }
  /** Number of rows whose receipts wait for a database that currently refuses writes. */
  get held(): number {
    return this.#sum((receipts) => receipts.isStuck);
  }

  isStuck(database: string): boolean {
    return this.#databases.get(database)?.isStuck ?? false;
  }

  add(receipt: PendingReceipt): void {
    const { database } = receipt;
    const receipts =
      this.#databases.get(database) ?? new ReceiptBatches(database, this.#options);
    this.#databases.set(database, receipts);
    receipts.add(receipt);
  }

  /** Drops pending receipts. The next relay's sweep finds those rows. */
  clear(): void {
    for (const receipts of this.#databases.values()) receipts.clear();
  }

  #sum(counts: (receipts: ReceiptBatches) => boolean): number {
    let sum = 0;
    for (const receipts of this.#databases.values())
      if (counts(receipts)) sum += receipts.pending;
    return sum;
  }
}
