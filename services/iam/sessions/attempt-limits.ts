/**
 * Limits attempts, such as wrong passwords. The counters are stored in MongoDB, so that the limits apply across nodes
 * and restarts.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { type AppError, later } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { KeyedQueue } from "#shared/flow/keyed-queue";
import { TooManyTriesError } from "../errors.ts";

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
}

export const WINDOW_MS = 15 * 60_000;

/**
 * Returns the collection of attempt counters. Writes don't wait for the disk, because losing the latest counts in a
 * crash is acceptable. Reads use the read concern "local", because a majority read could miss the latest counts.
 */
export const attemptCounters = (db: Db) =>
  db.collection<AttemptCounterDoc>("tries", {
    writeConcern: { w: 1, journal: false },
    readConcern: { level: "local" },
  });

const sha256 = (text: string): string =>
  createHash("sha256").update(text).digest("base64url");

/**
 * Returns the limits for wrong passwords. The strict limit applies to one account from one IP address, so that a
 * stranger elsewhere can't easily lock the owner out. Higher limits apply to the account alone and to the IP address
 * alone. `ip` is empty for internal calls.
 */
export const loginLimits = (
  email: string,
  ip: string,
): [AttemptLimit, ...AttemptLimit[]] => [
  { key: `login/${sha256(email)}/${ip}`, max: 10 },
  { key: `login/${sha256(email)}`, max: 100 },
  ...(ip === "" ? [] : [{ key: `login/ip/${ip}`, max: 100 }]),
];

/** Deletes an account's counters of wrong passwords, which unlocks the account. */
export async function resetLoginAttempts(tx: Tx<"iam">, email: string): Promise<void> {
  const key = `login/${sha256(email)}`;
  await tx
    .collection<AttemptCounterDoc>("tries")
    .deleteMany({ _id: { $gte: key, $lt: `${key}~` } });
}

/**
 * Returns the limits for wrong second-factor codes. They are strict, because whoever is asked for a code already knows
 * the password.
 */
export const codeLimits = (
  userId: string,
  ip: string,
): [AttemptLimit, ...AttemptLimit[]] => [
  { key: `code/${userId}/${ip}`, max: 5 },
  { key: `code/${userId}`, max: 30 },
];

/** Returns the limit on a user's requests to change their e-mail address. */
export const emailChangeLimit = (userId: string): AttemptLimit => ({
  key: `email-change/${userId}`,
  max: 5,
});

/** Returns the limit on the password reset e-mails that one address receives. */
export const resetLimit = (email: string): AttemptLimit => ({
  key: `reset/${sha256(email)}`,
  max: 3,
});

/**
 * Counts an attempt, whether or not it succeeds.
 * @throws TooManyTriesError if the limit is exceeded
 */
export async function countAttempt(
  db: Db,
  { key, max }: AttemptLimit,
  now: Date,
): Promise<void> {
  const doc = await increment(db, key, now);
  if (doc.count > max) throw buildLimitError(doc, now);
}

const checkQueue = new KeyedQueue();

/**
 * Runs `check`, which tests a password or a code, unless one of the limits has been reached. A failure counts towards
 * all limits, and a success resets the first (strictest) limit.
 * Within one process, checks that share their first limit run one at a time, so that concurrent attempts can't exceed
 * it. Processes don't wait for each other, so each additional process may let one extra attempt through.
 * @throws TooManyTriesError
 */
export const checkWithLimits = (
  db: Db,
  limits: readonly [AttemptLimit, ...AttemptLimit[]],
  now: Date,
  check: () => Promise<boolean>,
): Promise<boolean> =>
  checkQueue.run(limits[0].key, async () => {
    const counters = await checkLimitsNotReached(db, limits, now);
    const isCorrect = await check();
    if (!isCorrect) await Promise.all(limits.map(({ key }) => increment(db, key, now)));
    else if (counters.some(({ _id }) => _id === limits[0].key))
      await attemptCounters(db).deleteOne({ _id: limits[0].key });
    return isCorrect;
  });

async function checkLimitsNotReached(
  db: Db,
  limits: readonly AttemptLimit[],
  now: Date,
): Promise<AttemptCounterDoc[]> {
  const ids = limits.map(({ key }) => key);
  const counters = await attemptCounters(db)
    .find({ _id: { $in: ids }, until: { $gt: now } })
    .toArray();
  const exhaustedCounter = counters.find(({ _id, count }) =>
    limits.some(({ key, max }) => key === _id && count >= max),
  );
  if (exhaustedCounter) throw buildLimitError(exhaustedCounter, now);
  return counters;
}

const buildLimitError = ({ until }: AttemptCounterDoc, now: Date): AppError =>
  new TooManyTriesError(Math.ceil((until.getTime() - now.getTime()) / 1000));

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
