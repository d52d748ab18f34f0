/**
 * Adds this node's counts to the current minute every 5 s. The intervals follow the clock, so all nodes cover the same
 * time.
 */
import type { Collection, Db } from "mongodb";
import { type Clock, DAY_S, MINUTE_MS } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import {
  type Counts,
  countedSince,
  type MinuteDoc,
  type Requests,
  readingOf,
} from "./minute.ts";
import type { PrometheusMetrics } from "./prometheus.ts";

const STEP_MS = 5_000;

export const minutesIn = declareCollection<MinuteDoc>("minutes");

export const ensureMinuteIndexes = (db: Db, days: number): Promise<void> =>
  makeIndexes(minutesIn(db), [{ key: { until: 1 }, expireAfterSeconds: days * DAY_S }]);

export class MinuteKeeper {
  readonly #metrics: PrometheusMetrics;
  readonly #minutes: Collection<MinuteDoc>;
  readonly #clock: Clock;
  readonly #requests: Requests | undefined;
  #before: Counts | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(metrics: PrometheusMetrics, db: Db, clock: Clock, requests?: Requests) {
    this.#metrics = metrics;
    this.#minutes = minutesIn(db);
    this.#clock = clock;
    this.#requests = requests;
  }

  start(): void {
    if (!this.#metrics.registry) return;
    const untilNext = STEP_MS - (this.#clock().getTime() % STEP_MS);
    this.#timer = setTimeout(() => {
      this.start();
      // While MongoDB is unavailable, these seconds are missing from the charts.
      this.keep().catch(() => {});
    }, untilNext).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Everything counted since the last call belongs to the current minute. */
  async keep(): Promise<void> {
    if (!this.#metrics.registry) return;
    const until = new Date(Math.round(this.#clock().getTime() / STEP_MS) * STEP_MS);
    const reading = await readingOf(this.#metrics, this.#requests);
    const { took, ...counts } = countedSince(this.#before, reading);
    this.#before = reading;
    const minute = new Date(Math.floor((until.getTime() - 1) / MINUTE_MS) * MINUTE_MS);
    await this.#minutes.updateOne(
      { _id: minute },
      {
        $inc: { ...counts, ...fieldsOf("took", took) },
        $max: {
          until,
          lagSeconds: reading.lagSeconds,
          ...fieldsOf("queued", reading.queued),
        },
      },
      { upsert: true, writeConcern: { w: 1 } },
    );
  }
}

const fieldsOf = (
  name: string,
  values: Readonly<Record<string, number>>,
): Record<string, number> =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [`${name}.${key}`, value]),
  );
