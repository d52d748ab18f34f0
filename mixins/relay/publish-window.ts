/** Limits how many rows are published and still have no receipt, and decides how soon receipts are written. */
import type { ConfirmedPublisher } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { listExpected } from "./delivery-check.ts";
import type { Lease } from "./lease.ts";
import { ReceiptWriter } from "./receipt-writer.ts";

/**
 * For this many milliseconds after becoming the leader, the relay hurries its receipts, so that even a short term stores some.
 */
const YOUNG_MS = 1_000;

export interface PublishWindowOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
}

export class PublishWindow {
  readonly receipts: ReceiptWriter;
  readonly #options: PublishWindowOptions;
  readonly #publisher: ConfirmedPublisher;
  readonly #unfinished: { readonly size: number };
  /** These callers of `room` wait until more receipts are written. */
  readonly #receiptWaiters: (() => void)[] = [];
  #ended = false;

  constructor(
    options: PublishWindowOptions,
    publisher: ConfirmedPublisher,
    unfinished: { readonly size: number },
  ) {
    this.#options = options;
    this.#publisher = publisher;
    this.#unfinished = unfinished;
    this.receipts = this.#createReceiptWriter();
  }

  /**
   * The window limits both unconfirmed rows and confirmed ones without a receipt, because both are sent again after a crash. Rows
   * of databases that refuse writes have a window of their own, so that the other databases continue.
   */
  get hasRoom(): boolean {
    const withoutReceipt =
      this.#unfinished.size - this.#publisher.inFlight - this.receipts.held;
    return (
      this.#publisher.hasRoom &&
      withoutReceipt < this.#options.backbone.settings.relay.window
    );
  }

  /** A database that refuses writes has its further rows left to a later sweep, once a whole window of receipts is stuck. */
  isHeldBack(database: string): boolean {
    return (
      this.receipts.isStuck(database) &&
      this.receipts.held >= this.#options.backbone.settings.relay.window
    );
  }

  /** Resolves when there may be room, or at the end. Callers must check again. */
  room(): Promise<void> {
    if (this.hasRoom || this.#ended) return Promise.resolve();
    if (!this.#publisher.hasRoom) return this.#publisher.room();
    return new Promise((resolve) => this.#receiptWaiters.push(resolve));
  }

  wakeIfRoom(): void {
    if (this.#receiptWaiters.length > 0 && this.hasRoom) this.#wake();
  }

  /** Wakes all callers that wait for room, because the term has ended. */
  end(): void {
    this.#ended = true;
    this.#publisher.wake();
    this.#wake();
  }

  #wake(): void {
    for (const resolve of this.#receiptWaiters.splice(0)) resolve();
  }

  #createReceiptWriter(): ReceiptWriter {
    const { backbone, logger, lease } = this.#options;
    const { client, settings } = backbone;
    const since = performance.now();
    return new ReceiptWriter({
      client,
      epoch: () => lease.epoch,
      // This stays true while the term is ending, so that confirmed rows still get their receipts.
      mayWrite: () => lease.valid,
      // Write receipts soon if the term is ending or has only just begun, if many are waiting, or if a test may wait for them
      // with `settled()`. Otherwise collect them for longer.
      mayLinger: () =>
        !this.#ended &&
        performance.now() - since > YOUNG_MS &&
        this.receipts.pending < settings.relay.window / 8 &&
        !backbone.activity.rows,
      listExpected: async (rows) => {
        await backbone.record.refreshIfStale();
        return listExpected(backbone.record.subscribers, rows);
      },
      onError: (error, database) => {
        logger.warn(
          `Relay: receipts of ${database} are tried again (${messageOfError(error)}).`,
        );
        // The rows of this database no longer count towards the window, so there may be room for others.
        this.#wake();
      },
    });
  }
}
