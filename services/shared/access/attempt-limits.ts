/**
 * Limits attempts, such as wrong passwords or join codes. The counters are stored in the service's database, so that the
 * limits apply across nodes and restarts.
 */
import type { Db } from "mongodb";
import { later } from "#backbone/basics";
import { isDuplicateKey, makeIndexes } from "#backbone/support";
import { KeyedQueue } from "#shared/flow/keyed-queue";

export interface AttemptCounterDoc {
  /** The key of the limit that is counted, such as `login/{hash of the e-mail address}/{IP address}`. */
  _id: string;
  count: number;
  /** The end of the time window, at which a TTL index deletes the counter. */
  until: Date;
}
export interface AttemptLimit {
  key: string;
  /** The maximum number of attempts in one time window. */
  max: number;
  /** The error for an attempt above the limit. It gets the seconds until the window ends. */
  error: new (
    retryAfter: number,
  ) => Error;
  /** Set it only if a success proves that the secret is known, so that nobody can reset the count between guesses. */
  resetsOnSuccess?: true;
}
export type AttemptLimits = readonly [AttemptLimit, ...AttemptLimit[]];

export const WINDOW_MS = 15 * 60_000;
export const ATTEMPT_COUNTERS = "tries";

/**
 * Returns the collection of attempt counters. Writes don't wait for the disk, because losing the latest counts in a
 * crash is acceptable. Reads use the read concern "local", because a majority read could miss the latest counts.
 */
export const attemptCounters = (db: Db) =>
  db.collection<AttemptCounterDoc>(ATTEMPT_COUNTERS, {
    writeConcern: { w: 1, journal: false },
    readConcern: { level: "local" },
  });

export const ensureAttemptIndexes = (db: Db) =>
  makeIndexes(attemptCounters(db), [{ key: { until: 1 }, expireAfterSeconds: 0 }]);

/**
 * Counts an attempt, whether or not it succeeds.
 * @throws the limit's error if the limit is exceeded
 */
export async function countAttempt(
  db: Db,
  limit: AttemptLimit,
  now: Date,
): Promise<void> {
  const counter = await increment(db, limit.key, now);
  if (counter.count > limit.max) throw buildLimitError(limit, counter, now);
}

const checkQueue = new KeyedQueue();

/**
 * Runs `check`, which tests a password or a code, unless one of the limits has been reached. The result false counts
 * towards all limits, and an error counts towards none.
 * Within one process, checks that share their first limit run one at a time, so that concurrent attempts can't exceed
 * it. Processes don't wait for each other, so each additional process may let one extra attempt through.
 * @throws the error of a limit that has been reached
 */
export const checkWithLimits = <R>(
  db: Db,
  limits: AttemptLimits,
  now: Date,
  check: () => Promise<R | false>,
): Promise<R | false> =>
  checkQueue.run(limits[0].key, async () => {
    const countedLimits = await checkNotReached(db, limits, now);
    const result = await check();
    await Promise.all(
      result === false
        ? limits.map(({ key }) => increment(db, key, now))
        : countedLimits
            .filter(({ resetsOnSuccess }) => resetsOnSuccess)
            .map(({ key }) => attemptCounters(db).deleteOne({ _id: key })),
    );
    return result;
  });

/** Returns the limits that have counted an attempt in their current window. */
async function checkNotReached(
  db: Db,
  limits: AttemptLimits,
  now: Date,
): Promise<AttemptLimit[]> {
  const counters = await attemptCounters(db)
    .find({ _id: { $in: limits.map(({ key }) => key) }, until: { $gt: now } })
    .toArray();
  const findCounter = ({ key }: AttemptLimit) => counters.find(({ _id }) => _id === key);
  for (const limit of limits) {
    const counter = findCounter(limit);
    if (counter && counter.count >= limit.max) throw buildLimitError(limit, counter, now);
  }
  return limits.filter(findCounter);
}

const buildLimitError = (
  limit: AttemptLimit,
  { until }: AttemptCounterDoc,
  now: Date,
): Error => new limit.error(Math.ceil((until.getTime() - now.getTime()) / 1000));

async function increment(db: Db, key: string, now: Date): Promise<AttemptCounterDoc> {
  const isWindowOver = { $lte: [{ $ifNull: ["$until", now] }, now] };
  const updatePipeline = [
    {
      $set: {
        count: { $cond: [isWindowOver, 1, { $add: ["$count", 1] }] },
        until: { $cond: [isWindowOver, later(now, WINDOW_MS), "$until"] },
      },
    },
  ];
  for (;;) {
    try {
      const doc = await attemptCounters(db).findOneAndUpdate(
        { _id: key },
        updatePipeline,
        {
          upsert: true,
          returnDocument: "after",
        },
      );
      if (doc) return doc;
    } catch (error) {
      // A duplicate key means that a concurrent attempt has just created the counter, so the loop tries again.
      if (!isDuplicateKey(error)) throw error;
    }
  }
}
