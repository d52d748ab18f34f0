/**
 * Every 5 seconds, adds this node's counts to the MongoDB document of the current minute, from which the console draws
 * its charts. The intervals are aligned to the clock, so that all nodes report the same periods.
 */
import type { Collection, Db } from "mongodb";
import { type Clock, DAY_S, MINUTE_MS } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import {
  type Counts,
  type MinuteDoc,
  type RequestSelector,
  subtractCounts,
  takeSnapshot,
} from "./minute.ts";
import type { PrometheusMetrics } from "./prometheus.ts";

const FLUSH_INTERVAL_MS = 5_000;

export const minuteMetrics = declareCollection<MinuteDoc>("minutes");

export const ensureMinuteIndexes = (db: Db, days: number): Promise<void> =>
  makeIndexes(minuteMetrics(db), [
    { key: { until: 1 }, expireAfterSeconds: days * DAY_S },
  ]);

export class MinuteRecorder {
  readonly #metrics: PrometheusMetrics;
  readonly #minutes: Collection<MinuteDoc>;
  readonly #clock: Clock;
  readonly #requests: RequestSelector | undefined;
  #previousCounts: Counts | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    metrics: PrometheusMetrics,
    db: Db,
    clock: Clock,
    requests?: RequestSelector,
  ) {
    this.#metrics = metrics;
    this.#minutes = minuteMetrics(db);
    this.#clock = clock;
    this.#requests = requests;
  }

  start(): void {
    if (!this.#metrics.registry) return;
    const delayMs = FLUSH_INTERVAL_MS - (this.#clock().getTime() % FLUSH_INTERVAL_MS);
    this.#timer = setTimeout(() => {
      this.start();
      // A failed write is ignored. While MongoDB is unavailable, the charts simply lack these seconds.
      this.flush().catch(() => {});
    }, delayMs).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Adds everything that was counted since the previous call to the document of the current minute. */
  async flush(): Promise<void> {
    if (!this.#metrics.registry) return;
    const until = new Date(
      Math.round(this.#clock().getTime() / FLUSH_INTERVAL_MS) * FLUSH_INTERVAL_MS,
    );
    const snapshot = await takeSnapshot(this.#metrics, this.#requests);
    const { took: durationBuckets, ...counts } = subtractCounts(
      this.#previousCounts,
      snapshot,
    );
    this.#previousCounts = snapshot;
    const minute = new Date(Math.floor((until.getTime() - 1) / MINUTE_MS) * MINUTE_MS);
    await this.#minutes.updateOne(
      { _id: minute },
      {
        $inc: { ...counts, ...toDottedFields("took", durationBuckets) },
        $max: {
          until,
          lagSeconds: snapshot.lagSeconds,
          ...toDottedFields("queued", snapshot.queued),
        },
      },
      { upsert: true, writeConcern: { w: 1 } },
    );
  }
}

const toDottedFields = (
  name: string,
  values: Readonly<Record<string, number>>,
): Record<string, number> =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [`${name}.${key}`, value]),
  );
