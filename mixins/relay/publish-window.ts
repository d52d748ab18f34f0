/**
 * Applies backpressure to the relay. It limits the rows that were sent to RabbitMQ but are not yet recorded as
 * published in a receipt document. It also decides how soon the receipts are written.
 */

import type { Backbone } from "../backbone.ts";
import type { ConfirmedPublisher } from "../base/amqp/publisher.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import { listExpectedEvents } from "./delivery-check.ts";
import type { Lease } from "./lease.ts";
import { ReceiptWriter } from "./receipt-writer.ts";

/**
 * For this long after becoming the leader, the relay records published rows sooner, so that even a short-lived leader
 * saves some progress.
 */
const NEW_LEADER_PERIOD_MS = 1_000;

export interface PublishWindowOptions {
  backbone: Backbone;
  logger: Logger;
  lease: Lease;
}

export class PublishWindow {
  readonly receipts: ReceiptWriter;
  readonly #options: PublishWindowOptions;
  readonly #publisher: ConfirmedPublisher;
  readonly #unfinishedRows: { readonly size: number };
  /** The callers of `waitForCapacity` that are waiting until more published rows have been recorded in MongoDB. */
  readonly #receiptWaiters: (() => void)[] = [];
  #hasEnded = false;

  constructor(
    options: PublishWindowOptions,
    publisher: ConfirmedPublisher,
    unfinishedRows: { readonly size: number },
  ) {
    this.#options = options;
    this.#publisher = publisher;
    this.#unfinishedRows = unfinishedRows;
    this.receipts = this.#createReceiptWriter();
  }

  /**
   * Whether another row may be published. Two numbers are limited, because those rows would be sent again after a
   * crash: the rows that RabbitMQ has not confirmed, and the confirmed rows that are not yet recorded as published in
   * MongoDB. The second number leaves out databases whose writes fail, so that the other databases can continue.
   */
  get hasCapacity(): boolean {
    const awaitingReceiptCount =
      this.#unfinishedRows.size - this.#publisher.inFlight - this.receipts.stuckCount;
    return (
      this.#publisher.hasCapacity &&
      awaitingReceiptCount < this.#options.backbone.settings.relay.window
    );
  }

  /**
   * Returns whether new rows of this database must wait. They must if writes to the database are failing, and the
   * number of sent rows whose results can't be stored has reached the limit `relay.window`.
   */
  isThrottled(database: string): boolean {
    return (
      this.receipts.isStuck(database) &&
      this.receipts.stuckCount >= this.#options.backbone.settings.relay.window
    );
  }

  /**
   * Resolves when another row can probably be published, or when this relay stops being the leader. The caller must
   * check again afterwards.
   */
  waitForCapacity(): Promise<void> {
    if (this.hasCapacity || this.#hasEnded) return Promise.resolve();
    if (!this.#publisher.hasCapacity) return this.#publisher.waitForCapacity();
    return new Promise((resolve) => this.#receiptWaiters.push(resolve));
  }

  wakeIfCapacity(): void {
    if (this.#receiptWaiters.length > 0 && this.hasCapacity) this.#wake();
  }

  /** Wakes all callers of `waitForCapacity`. Call it when this relay stops being the leader. */
  end(): void {
    this.#hasEnded = true;
    this.#publisher.wake();
    this.#wake();
  }

  #wake(): void {
    for (const resolve of this.#receiptWaiters.splice(0)) resolve();
  }

  #createReceiptWriter(): ReceiptWriter {
    const { backbone, logger, lease } = this.#options;
    const { client, settings } = backbone;
    const leaderSince = performance.now();
    return new ReceiptWriter({
      client,
      epoch: () => lease.epoch,
      // Results may be written while this relay holds its lease (the leader's lock). That includes the time while it is
      // stopping, so the last confirmed rows are still recorded as published.
      mayWrite: () => lease.valid,
      // Receipts (the records of published rows) are normally collected into larger batches. They are written sooner if
      // the leader is stopping or has just started, if many are waiting, or if a test may be waiting for them with
      // `settled()`.
      mayLinger: () =>
        !this.#hasEnded &&
        performance.now() - leaderSince > NEW_LEADER_PERIOD_MS &&
        this.receipts.pending < settings.relay.window / 8 &&
        !backbone.activity.rows,
      listExpectedEvents: async (rows) => {
        await backbone.record.refreshIfStale();
        return listExpectedEvents(backbone.record.subscribers, rows);
      },
      onError: (error, database) => {
        logger.warn(
          `Relay: receipts of ${database} are tried again (${messageOfError(error)}).`,
        );
        // While a database's writes fail, its rows don't count towards the limit of rows in progress. So wake the
        // waiting callers, because rows of other databases may fit now.
        this.#wake();
      },
    });
  }
}
