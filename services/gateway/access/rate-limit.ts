/**
 * Limits the requests per minute and key (such as an IP address or a user) across all gateways. Each gateway counts in
 * memory. Once a second, it adds its new counts to shared counters in MongoDB, and reads their totals back. A gateway's
 * totals can be out of date, so several gateways together can exceed a limit. While MongoDB is down, each gateway
 * counts on its own.
 */
import type { Collection } from "mongodb";
import type { Logger } from "#backbone";
import { RateLimitedError } from "#backbone/basics";
import { makeIndexes, messageOfError } from "#backbone/support";

export const WINDOW_MS = 60_000;
const FLUSH_INTERVAL_MS = 1_000;

/** The shared counter of one key in one minute. Its `_id` is `{key}@{minutes since 1970}`. */
export interface CounterDoc {
  _id: string;
  count: number;
  /** The time at which a TTL index deletes the counter. */
  expiresAt: Date;
}

interface Counter {
  minute: number;
  /**
   * The request count of all gateways, as last read from MongoDB. It includes the requests that this gateway had
   * already written.
   */
  sharedCount: number;
  /** The requests that this gateway has counted, but not yet written to MongoDB. */
  localCount: number;
}

export interface RateLimiterOptions {
  collection: Collection<CounterDoc>;
  logger: Logger;
  now?: () => number;
}

export class RateLimiter {
  readonly #collection: Collection<CounterDoc>;
  readonly #logger: Logger;
  readonly #now: () => number;
  readonly #counters = new Map<string, Counter>();
  #timer: NodeJS.Timeout | undefined;
  #flushing: Promise<void> = Promise.resolve();

  constructor({ collection, logger, now = Date.now }: RateLimiterOptions) {
    this.#collection = collection;
    this.#logger = logger;
    this.#now = now;
  }

  async start(): Promise<void> {
    await makeIndexes(this.#collection, [
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]);
    this.#timer ??= setInterval(() => void this.flush(), FLUSH_INTERVAL_MS).unref();
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#timer = undefined;
    await this.flush();
  }

  /**
   * Counts one request for the key.
   * @param limit the maximum number of requests per minute, or 0 for no limit
   * @throws RateLimitedError if the limit is exceeded. It gives the seconds until the current minute ends.
   */
  countRequest(key: string, limit: number): void {
    if (limit === 0) return;
    const now = this.#now();
    const currentMinute = Math.floor(now / WINDOW_MS);
    let counter = this.#counters.get(key);
    if (counter?.minute !== currentMinute) {
      counter = { minute: currentMinute, sharedCount: 0, localCount: 0 };
      this.#counters.set(key, counter);
    }
    counter.localCount += 1;
    if (counter.sharedCount + counter.localCount <= limit) return;
    const retryAfter = Math.ceil(((currentMinute + 1) * WINDOW_MS - now) / 1000);
    throw new RateLimitedError(`Too many requests. Try again in ${retryAfter} s.`, {
      retryAfter,
    });
  }

  /**
   * Adds the local counts to the shared counters, and reads the totals back. Concurrent calls run one after the other.
   */
  flush(): Promise<void> {
    this.#flushing = this.#flushing
      .then(() => this.#flush())
      .catch((error: unknown) => {
        this.#logger.debug(
          `Rate limit: the shared counts are unavailable (${messageOfError(error)}).`,
        );
      });
    return this.#flushing;
  }

  async #flush(): Promise<void> {
    const currentMinute = Math.floor(this.#now() / WINDOW_MS);
    const changedCounters: { id: string; counter: Counter; count: number }[] = [];
    for (const [key, counter] of this.#counters) {
      if (counter.minute !== currentMinute) this.#counters.delete(key);
      else if (counter.localCount > 0)
        changedCounters.push({
          id: `${key}@${currentMinute}`,
          counter,
          count: counter.localCount,
        });
    }
    if (changedCounters.length === 0) return;
    const expiresAt = new Date((currentMinute + 2) * WINDOW_MS);
    await this.#collection.bulkWrite(
      changedCounters.map(({ id, count }) => ({
        updateOne: {
          filter: { _id: id },
          update: { $inc: { count }, $setOnInsert: { expiresAt } },
          upsert: true,
        },
      })),
      { ordered: false, writeConcern: { w: 1 } },
    );
    const docs = await this.#collection
      .find(
        { _id: { $in: changedCounters.map(({ id }) => id) } },
        { readConcern: { level: "local" } },
      )
      .toArray();
    const counts = new Map(docs.map((doc) => [doc._id, doc.count]));
    for (const { id, counter, count } of changedCounters) {
      counter.localCount -= count;
      counter.sharedCount = Math.max(counts.get(id) ?? 0, counter.sharedCount + count);
    }
  }
}
