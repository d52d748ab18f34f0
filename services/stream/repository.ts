/**
 * Stores the entries of all clients' streams in one sequence.
 * An entry gets its position from a counter, in the transaction that stores the entry. Concurrent transactions conflict
 * on that counter, so they commit in the order of their positions. A client that has seen a position has therefore
 * missed no earlier entry, and can resume on any node.
 */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import type { AudienceAccess } from "#shared/access/audience";
import { declareCollection } from "#shared/mongo/collection";
import type { Entry } from "./model.ts";

export interface EntryDoc extends Entry {
  /** The entry's position, padded with zeros so that the strings sort like numbers. */
  _id: string;
  storedAt: Date;
}
interface CounterDoc {
  _id: string;
  last: number;
}

const COUNTER_ID = "entries";
const POSITION_DIGITS = 15;
/** How long after a disconnect a client can still resume its stream. */
const RESUME_WINDOW_MS = DAY_MS;
/**
 * Entries are stored this much longer than clients can resume. MongoDB's TTL index deletes expired entries in any
 * order, so the sequence may have gaps among the oldest entries. The margin keeps resuming clients away from these
 * gaps.
 */
const TTL_MARGIN_S = 3_600;

export const formatPosition = (position: number): string =>
  String(position).padStart(POSITION_DIGITS, "0");

/**
 * The amount by which the position counter is increased after a backup is restored. It is larger than the number of
 * entries that can have been stored since the backup, so no position is used twice.
 */
const RESTORE_POSITION_JUMP = 1_000_000_000;

const entries = declareCollection<EntryDoc>("entries");
const counters = declareCollection<CounterDoc>("counters");

export const ensureIndexes = (db: Db): Promise<void> =>
  makeIndexes(entries(db), [
    { key: { audience: 1, _id: 1 } },
    { key: { storedAt: 1 }, expireAfterSeconds: RESUME_WINDOW_MS / 1_000 + TTL_MARGIN_S },
  ]);

/** Stores the entries, and gives them consecutive positions in the order of the list. */
export async function addEntries(
  tx: Tx<"stream">,
  newEntries: readonly Entry[],
): Promise<void> {
  const counter = await counters(tx).findOneAndUpdate(
    { _id: COUNTER_ID },
    { $inc: { last: newEntries.length } },
    { upsert: true },
  );
  const firstPosition = (counter?.last ?? newEntries.length) - newEntries.length + 1;
  const docs = newEntries.map((entry, index) => ({
    _id: formatPosition(firstPosition + index),
    ...entry,
    storedAt: tx.now,
  }));
  entries(tx).later.insertMany(docs);
}

export async function loadLastPosition(db: Db): Promise<string> {
  const counter = await counters(db).findOne({ _id: COUNTER_ID });
  return formatPosition(counter?.last ?? 0);
}

/**
 * Advances the position counter after a restore. Otherwise new entries would get positions that apps have already seen.
 * Because of the jump, every app is told that its stream has a gap.
 */
export const skipPositions = async (db: Db): Promise<void> =>
  void (await counters(db).updateOne(
    { _id: COUNTER_ID },
    { $inc: { last: RESTORE_POSITION_JUMP } },
  ));

/** Selects the entries after the position `after`, up to and including the position `upTo`. */
const buildRangeFilter = (after: string, upTo: string): Filter<EntryDoc> => ({
  _id: { $gt: after, $lte: upTo },
});

export const loadEntries = (
  db: Db,
  after: string,
  upTo: string,
  limit: number,
): Promise<EntryDoc[]> =>
  entries(db)
    .find(buildRangeFilter(after, upTo), { sort: { _id: 1 }, limit })
    .toArray();

export function loadVisibleEntries(
  db: Db,
  { keys, buildings }: AudienceAccess,
  after: string,
  upTo: string,
  limit: number,
): Promise<EntryDoc[]> {
  const buildingFilter =
    buildings === "all" ? {} : { within: { $in: [null, ...buildings] } };
  const filter: Filter<EntryDoc> = {
    ...buildRangeFilter(after, upTo),
    audience: { $in: [...keys] },
    ...buildingFilter,
  };
  return entries(db)
    .find(filter, { sort: { _id: 1 }, limit })
    .toArray();
}

/**
 * Returns true if a client can resume its stream after the position `after` without missing an entry. Checking the very
 * next entry is enough: if it exists and is younger than `RESUME_WINDOW_MS`, no later entry can have expired.
 */
export async function canResumeAfter(
  db: Db,
  after: string,
  lastPosition: string,
  now: Date,
): Promise<boolean> {
  if (after === lastPosition) return true;
  if (after > lastPosition) return false;
  const nextEntry = await entries(db).findOne(
    { _id: formatPosition(Number(after) + 1) },
    { projection: { storedAt: 1 } },
  );
  return (
    nextEntry !== null && now.getTime() - nextEntry.storedAt.getTime() < RESUME_WINDOW_MS
  );
}

/**
 * Removes a deleted user from the recipients (`audience`) of all stream entries. The entries are not deleted, because a
 * missing position would make other clients believe that they have lost events.
 */
export async function forgetPerson(tx: Tx<"stream">, userId: string): Promise<void> {
  const key = `user:${userId}`;
  await entries(tx).updateMany({ audience: key }, { $pull: { audience: key } });
}
