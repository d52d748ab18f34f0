/**
 * Runs the sweep, the relay's search for unpublished outbox rows. The generator `sweep` yields the steps, and this
 * class executes them on MongoDB.
 */
import type { Db, Filter, FindCursor, MongoClient, WithId } from "mongodb";
import type { Outcome } from "../base/amqp/publisher.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { newId } from "../base/util/values/ids.ts";
import { readPublicationTimes } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, REJECTED_ROWS } from "../outbox/row.ts";
import {
  readClusterTime,
  readPosition,
  savePosition,
  scanOutbox,
} from "./scan-outbox.ts";
import {
  type BarrierRow,
  type SweepContext,
  type SweepResult,
  type SweepStep,
  sweep,
} from "./sweep.ts";

export interface SweepRunnerOptions extends SweepContext {
  client: MongoClient;
  /** The name of the relay's database, such as `app_relay`. */
  relayDatabase: string;
  /**
   * Called with true before the sweep (the search for unpublished rows) loads the rows that it will publish, and with
   * false after it has published them.
   */
  publishing: (on: boolean) => void;
  /**
   * Waits until the publisher has capacity, and publishes the row. Returns undefined if the row was not sent, for
   * example because it is already in progress.
   */
  publish: (
    database: string,
    row: OutboxRow,
  ) => Promise<{ outcome: Promise<Outcome> } | undefined>;
  /** Resolves when the change stream has read the barrier (the marker row with this id), or has stalled. */
  waitForBarrier: (id: string) => Promise<void>;
}

export class SweepRunner {
  readonly #options: SweepRunnerOptions;
  #cursor: FindCursor<WithId<OutboxRow>> | undefined;
  #cursorFilter: Filter<OutboxRow> | undefined;

  constructor(options: SweepRunnerOptions) {
    this.#options = options;
  }

  async run(): Promise<SweepResult> {
    const steps = sweep(this.#options);
    try {
      let next = steps.next();
      while (!next.done) next = steps.next(await this.#execute(next.value));
      return next.value;
    } finally {
      this.#options.publishing(false);
      await this.#closeCursor();
    }
  }

  async #execute(step: SweepStep): Promise<unknown> {
    const { publishing, publish } = this.#options;
    switch (step.do) {
      case "ids": {
        const cursor = this.#outbox(step.database).find(step.filter, {
          projection: { _id: 1 },
        });
        return (await cursor.limit(step.limit).toArray()).map((row) => row._id);
      }
      case "time":
        return readClusterTime(this.#options.client);
      case "position":
        return readPosition(this.#db(step.database));
      case "scan":
        return scanOutbox(this.#db(step.database), step);
      case "save":
        return savePosition(this.#db(step.database), step.position);
      case "rows":
        return this.#loadUnpublishedRows(step.database, step.ids);
      case "types":
        return this.#outbox(step.database).distinct("eventType", step.filter);
      case "refused keys":
        return this.#outbox(step.database).distinct("refused.routingKey", REJECTED_ROWS);
      case "now":
        return Date.now();
      case "barrier":
        return this.#writeBarrierAndWait();
      case "publishing":
        return publishing(step.on);
      case "publish":
        return { sent: (await publish(step.database, step.row)) !== undefined };
      case "probe": {
        const publication = await publish(step.database, step.row);
        return { sent: publication !== undefined, outcome: await publication?.outcome };
      }
      case "next":
        return this.#readNextRow(step.database, step.filter);
    }
  }

  async #writeBarrierAndWait(): Promise<void> {
    const { client, relayDatabase, waitForBarrier } = this.#options;
    const id = newId();
    const barrierRead = waitForBarrier(id);
    // Prevents an unhandled rejection, because the promise is never awaited if one of the writes below fails.
    barrierRead.catch(() => {});
    const barriers = libraryCollection<BarrierRow>(client.db(relayDatabase), OUTBOX);
    // Delete the marker row (`fence: true`) that was inserted last time to see when the change stream has caught up.
    // Nobody waits for it any more, even if the stream has not read it.
    await barriers.deleteMany({ fence: true });
    // The marker row needs empty `eventId`, `meta` and `body` fields, because the change stream's filter selects only
    // documents with these fields.
    await barriers.insertOne({ _id: id, fence: true, eventId: "", meta: {}, body: "" });
    await barrierRead;
  }

  async #loadUnpublishedRows(
    database: string,
    ids: readonly string[],
  ): Promise<OutboxRow[]> {
    const rows = await this.#outbox(database)
      .find({ _id: { $in: [...ids] }, failed: { $exists: false } })
      .sort({ _id: 1 })
      .toArray();
    const publishedAt = await readPublicationTimes(this.#db(database), ids);
    return rows.filter(
      ({ _id, waits: waitingSince }) =>
        waitingSince !== undefined || !publishedAt.has(_id),
    );
  }

  /**
   * Returns the next row that matches the filter. Only one cursor is kept open, so a call with another filter closes
   * the previous cursor.
   */
  async #readNextRow(
    database: string,
    filter: Filter<OutboxRow>,
  ): Promise<OutboxRow | undefined> {
    if (filter !== this.#cursorFilter) {
      await this.#closeCursor();
      this.#cursor = this.#outbox(database).find(filter);
      this.#cursorFilter = filter;
    }
    return (await this.#cursor?.next()) ?? undefined;
  }

  async #closeCursor(): Promise<void> {
    await this.#cursor?.close().catch(() => {});
    this.#cursor = undefined;
    this.#cursorFilter = undefined;
  }

  #db(name: string): Db {
    return this.#options.client.db(name);
  }
  #outbox(database: string) {
    return libraryCollection<OutboxRow>(this.#db(database), OUTBOX);
  }
}
