/**
 * The common order of all streams. A counter assigns positions in the transaction that stores the entry. Two such
 * transactions conflict, so they commit in the order of their positions, and a client that has seen a position has seen
 * everything before it. It can therefore resume on any node.
 */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import type { AudienceAccess } from "#shared/access/audience";
import { declareCollection } from "#shared/mongo/collection";
import type { Entry } from "./model.ts";

export interface EntryDoc extends Entry {
  /** The position, padded with zeros so that strings sort like numbers. */
  _id: string;
  storedAt: Date;
}
interface CounterDoc {
  _id: string;
  last: number;
}

const COUNTER = "entries";
const DIGITS = 15;
/** How long a stream can resume, in milliseconds. */
const KEPT_MS = DAY_MS;
/** MongoDB's TTL deletes documents in any order. So entries close to their expiry are not used. */
const MARGIN_S = 3_600;

export const placeOf = (position: number): string =>
  String(position).padStart(DIGITS, "0");

/** More than the number of positions assigned between a backup and its restore. */
const SKIPPED = 1_000_000_000;

const entries = declareCollection<EntryDoc>("entries");
const counters = declareCollection<CounterDoc>("counters");

export const ensureIndexes = (db: Db): Promise<void> =>
  makeIndexes(entries(db), [
    { key: { audience: 1, _id: 1 } },
    { key: { storedAt: 1 }, expireAfterSeconds: KEPT_MS / 1_000 + MARGIN_S },
  ]);

/** Stores them in this order. */
export async function addEntries(
  tx: Tx<"stream">,
  added: readonly Entry[],
): Promise<void> {
  const counter = await counters(tx).findOneAndUpdate(
    { _id: COUNTER },
    { $inc: { last: added.length } },
    { upsert: true },
  );
  const first = (counter?.last ?? added.length) - added.length + 1;
  const docs = added.map((entry, index) => ({
    _id: placeOf(first + index),
    ...entry,
    storedAt: tx.now,
  }));
  entries(tx).later.insertMany(docs);
}

export async function lastPosition(db: Db): Promise<string> {
  const counter = await counters(db).findOne({ _id: COUNTER });
  return placeOf(counter?.last ?? 0);
}

/**
 * A restored backup would assign positions again that apps have already seen. Skipping some makes every app receive a
 * gap.
 */
export const skipPositions = async (db: Db): Promise<void> =>
  void (await counters(db).updateOne({ _id: COUNTER }, { $inc: { last: SKIPPED } }));

/** After the first position, up to and including the second. */
const between = (after: string, upTo: string): Filter<EntryDoc> => ({
  _id: { $gt: after, $lte: upTo },
});

export const readAll = (
  db: Db,
  after: string,
  upTo: string,
  limit: number,
): Promise<EntryDoc[]> =>
  entries(db)
    .find(between(after, upTo), { sort: { _id: 1 }, limit })
    .toArray();

export function readHeard(
  db: Db,
  { keys, buildings }: AudienceAccess,
  after: string,
  upTo: string,
  limit: number,
): Promise<EntryDoc[]> {
  const within = buildings === "all" ? {} : { within: { $in: [null, ...buildings] } };
  const filter: Filter<EntryDoc> = {
    ...between(after, upTo),
    audience: { $in: [...keys] },
    ...within,
  };
  return entries(db)
    .find(filter, { sort: { _id: 1 }, limit })
    .toArray();
}

/**
 * Whether all entries after a position still exist. The next one must exist and be young enough that no later one has
 * been deleted.
 */
export async function isKept(
  db: Db,
  after: string,
  last: string,
  now: Date,
): Promise<boolean> {
  if (after === last) return true;
  if (after > last) return false;
  const next = await entries(db).findOne(
    { _id: placeOf(Number(after) + 1) },
    { projection: { storedAt: 1 } },
  );
  return next !== null && now.getTime() - next.storedAt.getTime() < KEPT_MS;
}

/** The entries remain without the person, because a missing one would look like a gap. */
export async function forgetPerson(tx: Tx<"stream">, userId: string): Promise<void> {
  const key = `user:${userId}`;
  await entries(tx).updateMany({ audience: key }, { $pull: { audience: key } });
}
