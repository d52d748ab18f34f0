/**
 * Rows that wait for the relay: those that arrived after the last published one, and those left to the sweep. Finding
 * them costs no more when the outbox is large. A single row that the relay has missed is not counted; its next sweep
 * publishes it.
 */
import type { Db, Filter } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import { LEFT_TO_SWEEP, NEW, OUTBOX, type OutboxRow, waitsSince } from "./row.ts";

/** @param limit counting stops there @param left which of the rows left to the sweep count */
export async function countWaiting(
  db: Db,
  limit?: number,
  left = LEFT_TO_SWEEP,
): Promise<number> {
  const options = limit === undefined ? {} : { limit };
  const counts = await Promise.all(
    [await newRows(db), left].map((group) =>
      ownCollection<OutboxRow>(db, OUTBOX).countDocuments(group, options),
    ),
  );
  return counts.reduce((sum, count) => sum + count);
}

/** Since when the oldest of them has waited. @param left which of the rows left to the sweep are considered */
export async function oldestWaiting(db: Db, left = LEFT_TO_SWEEP): Promise<Date | null> {
  const outbox = ownCollection<OutboxRow>(db, OUTBOX);
  const projection = { timestamp: 1, arrived: 1, waits: 1 };
  const found = await Promise.all([
    outbox.findOne(await newRows(db), { sort: { arrived: 1 }, projection }),
    outbox.findOne(left, { sort: { waits: 1 }, projection }),
  ]);
  const times = found.flatMap((row) => (row ? waitsSince(row).getTime() : []));
  return times.length > 0 ? new Date(Math.min(...times)) : null;
}

async function newRows(db: Db): Promise<Filter<OutboxRow>> {
  const last = await ownCollection<Receipt>(db, RECEIPTS).findOne(
    {},
    { sort: { upTo: -1 }, projection: { upTo: 1 } },
  );
  return last ? { ...NEW, arrived: { $gt: last.upTo } } : { ...NEW, ...ARRIVED };
}

/** Rows of earlier versions have no time of arrival. */
const ARRIVED: Filter<OutboxRow> = { arrived: { $exists: true } };
