/** Counts failed password attempts in MongoDB, so that limits apply across nodes and restarts. */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { type AppError, later } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { Serial } from "#shared/flow/serial";
import { TooManyTriesError } from "../errors.ts";

export interface TriesDoc {
  /** What is counted. Addresses are hashed. */
  _id: string;
  count: number;
  /** End of the window; used by the TTL index. */
  until: Date;
}
export interface Limit {
  key: string;
  /** Maximum per window. */
  max: number;
}

export const WINDOW_MS = 15 * 60_000;

/**
 * Does not wait for the disk: a crash of MongoDB may lose the latest counts, which is acceptable. Uses local reads,
 * because majority reads may be outdated.
 */
export const tries = (db: Db) =>
  db.collection<TriesDoc>("tries", {
    writeConcern: { w: 1, journal: false },
    readConcern: { level: "local" },
  });

const hashed = (text: string): string =>
  createHash("sha256").update(text).digest("base64url");

/**
 * The limit for one account from one address is narrow, so that a stranger elsewhere can't lock the owner out. The
 * limits for the account and the address alone are wider. `ip` is empty for internal calls.
 */
export const loginLimits = (email: string, ip: string): [Limit, ...Limit[]] => [
  { key: `login/${hashed(email)}/${ip}`, max: 10 },
  { key: `login/${hashed(email)}`, max: 100 },
  ...(ip === "" ? [] : [{ key: `login/ip/${ip}`, max: 100 }]),
];

/** Ends the lock that wrong passwords have put on an account. */
export async function forgetTries(tx: Tx<"iam">, email: string): Promise<void> {
  const key = `login/${hashed(email)}`;
  await tx
    .collection<TriesDoc>("tries")
    .deleteMany({ _id: { $gte: key, $lt: `${key}~` } });
}

/** Limits for codes of the second factor. Whoever gets here knows the password. */
export const codeLimits = (userId: string, ip: string): [Limit, ...Limit[]] => [
  { key: `code/${userId}/${ip}`, max: 5 },
  { key: `code/${userId}`, max: 30 },
];

/** Limits requests to change the e-mail address. */
export const emailChangeLimit = (userId: string): Limit => ({
  key: `email-change/${userId}`,
  max: 5,
});

/** Limits e-mails for resetting a password, per address. */
export const resetLimit = (email: string): Limit => ({
  key: `reset/${hashed(email)}`,
  max: 3,
});

/** Counts attempts regardless of their result. @throws TooManyTriesError */
export async function countTry(db: Db, { key, max }: Limit, now: Date): Promise<void> {
  const doc = await increment(db, key, now);
  if (doc.count > max) throw tooMany(doc, now);
}

const serial = new Serial();

/**
 * Runs a password check that is refused after too many failures. A success resets the narrowest counter. Checks under
 * the same narrowest limit run one after the other within a process, so simultaneous attempts can't exceed it; each
 * further process may permit one more.
 * @throws TooManyTriesError
 */
export const guess = (
  db: Db,
  limits: readonly [Limit, ...Limit[]],
  now: Date,
  isRight: () => Promise<boolean>,
): Promise<boolean> =>
  serial.run(limits[0].key, async () => {
    const counted = await refuseSpent(db, limits, now);
    const right = await isRight();
    if (!right) await Promise.all(limits.map(({ key }) => increment(db, key, now)));
    else if (counted.some(({ _id }) => _id === limits[0].key))
      await tries(db).deleteOne({ _id: limits[0].key });
    return right;
  });

async function refuseSpent(
  db: Db,
  limits: readonly Limit[],
  now: Date,
): Promise<TriesDoc[]> {
  const ids = limits.map(({ key }) => key);
  const counted = await tries(db)
    .find({ _id: { $in: ids }, until: { $gt: now } })
    .toArray();
  const spent = counted.find(({ _id, count }) =>
    limits.some(({ key, max }) => key === _id && count >= max),
  );
  if (spent) throw tooMany(spent, now);
  return counted;
}

const tooMany = ({ until }: TriesDoc, now: Date): AppError =>
  new TooManyTriesError(Math.ceil((until.getTime() - now.getTime()) / 1000));

async function increment(db: Db, key: string, now: Date): Promise<TriesDoc> {
  const over = { $lte: [{ $ifNull: ["$until", now] }, now] };
  const next = [
    {
      $set: {
        count: { $cond: [over, 1, { $add: ["$count", 1] }] },
        until: { $cond: [over, later(now, WINDOW_MS), "$until"] },
      },
    },
  ];
  for (;;) {
    try {
      const doc = await tries(db).findOneAndUpdate({ _id: key }, next, {
        upsert: true,
        returnDocument: "after",
      });
      if (doc) return doc;
    } catch (error) {
      // Another attempt has created the counter at the same time.
      if (!isDuplicateKey(error)) throw error;
    }
  }
}
