/** Carries out the steps of the sweep on MongoDB. */
import type { Db, Filter, FindCursor, MongoClient, WithId } from "mongodb";
import type { Outcome } from "../amqp/publisher.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { publicationTimes } from "../outbox/receipts.ts";
import { OUTBOX, type OutboxRow, REFUSED } from "../outbox/row.ts";
import { newId } from "../util/values/ids.ts";
import { clusterTime, readPosition, savePosition, scanOutbox } from "./scan-outbox.ts";
import {
  type BarrierRow,
  type SweepStep,
  type SweepView,
  type Swept,
  sweep,
} from "./sweep.ts";

export interface SweepRunnerOptions extends SweepView {
  client: MongoClient;
  /** `{prefix}_relay`. */
  relayDatabase: string;
  publishing: (on: boolean) => void;
  /** Waits for room and publishes the row. Returns undefined if that is no longer necessary. */
  publish: (
    database: string,
    row: OutboxRow,
  ) => Promise<{ outcome: Promise<Outcome> } | undefined>;
  /** Resolves when the change stream has read the barrier or has stalled. */
  barrierPassed: (id: string) => Promise<void>;
}

export class SweepRunner {
  readonly #options: SweepRunnerOptions;
  #cursor: FindCursor<WithId<OutboxRow>> | undefined;
  #cursorOf: Filter<OutboxRow> | undefined;

  constructor(options: SweepRunnerOptions) {
    this.#options = options;
  }

  async run(): Promise<Swept> {
    const steps = sweep(this.#options);
    try {
      let next = steps.next();
      while (!next.done) next = steps.next(await this.#carryOut(next.value));
      return next.value;
    } finally {
      this.#options.publishing(false);
      await this.#closeCursor();
    }
  }

  async #carryOut(step: SweepStep): Promise<unknown> {
    const { publishing, publish } = this.#options;
    switch (step.do) {
      case "ids": {
        const found = this.#outbox(step.database).find(step.filter, {
          projection: { _id: 1 },
        });
        return (await found.limit(step.limit).toArray()).map((row) => row._id);
      }
      case "time":
        return clusterTime(this.#options.client);
      case "position":
        return readPosition(this.#db(step.database));
      case "scan":
        return scanOutbox(this.#db(step.database), step);
      case "save":
        return savePosition(this.#db(step.database), step.position);
      case "rows":
        return this.#rows(step.database, step.ids);
      case "types":
        return this.#outbox(step.database).distinct("eventType", step.filter);
      case "refused keys":
        return this.#outbox(step.database).distinct("refused.routingKey", REFUSED);
      case "now":
        return Date.now();
      case "barrier":
        return this.#barrier();
      case "publishing":
        return publishing(step.on);
      case "publish":
        return { sent: (await publish(step.database, step.row)) !== undefined };
      case "probe": {
        const sent = await publish(step.database, step.row);
        return { sent: sent !== undefined, outcome: await sent?.outcome };
      }
      case "next":
        return this.#next(step.database, step.filter);
    }
  }

  async #barrier(): Promise<void> {
    const { client, relayDatabase, barrierPassed } = this.#options;
    const id = newId();
    const passed = barrierPassed(id);
    // If the insert fails, nobody waits for the barrier.
    passed.catch(() => {});
    const barriers = ownCollection<BarrierRow>(client.db(relayDatabase), OUTBOX);
    // The previous barrier is no longer needed, whether it was read or not.
    await barriers.deleteMany({ fence: true });
    // The fields by which the stream recognises a row.
    await barriers.insertOne({ _id: id, fence: true, eventId: "", meta: {}, body: "" });
    await passed;
  }

  async #rows(database: string, ids: readonly string[]): Promise<OutboxRow[]> {
    const rows = await this.#outbox(database)
      .find({ _id: { $in: [...ids] }, failed: { $exists: false } })
      .sort({ _id: 1 })
      .toArray();
    const published = await publicationTimes(this.#db(database), ids);
    return rows.filter(({ _id, waits }) => waits !== undefined || !published.has(_id));
  }

  /** Keeps a single open cursor. The sweep reads a query to its end, or abandons it for another one. */
  async #next(
    database: string,
    filter: Filter<OutboxRow>,
  ): Promise<OutboxRow | undefined> {
    if (filter !== this.#cursorOf) {
      await this.#closeCursor();
      this.#cursor = this.#outbox(database).find(filter);
      this.#cursorOf = filter;
    }
    return (await this.#cursor?.next()) ?? undefined;
  }

  async #closeCursor(): Promise<void> {
    await this.#cursor?.close().catch(() => {});
    this.#cursor = undefined;
    this.#cursorOf = undefined;
  }

  #db(name: string): Db {
    return this.#options.client.db(name);
  }
  #outbox(database: string) {
    return ownCollection<OutboxRow>(this.#db(database), OUTBOX);
  }
}
