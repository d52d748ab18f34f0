/**
 * Deletes published events from the outbox after the retention period (`retention.outboxDays`). Unpublished events are
 * never deleted.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/**
 * How many receipts are deleted at a time. A receipt is the relay's record of a published batch, and lists up to 1,000
 * outbox rows.
 */
const RECEIPTS_PER_BATCH = 20;

/**
 * Deletes the outbox rows that were published before `cutoff`, and then their receipts, the records of their
 * publication. In the other order, a crash could leave rows without a receipt, which would look unpublished.
 */
export async function deleteExpiredRows(
  db: Db,
  cutoff: Date,
  shouldContinue: () => boolean,
): Promise<void> {
  const receipts = libraryCollection<Receipt>(db, RECEIPTS);
  while (shouldContinue()) {
    const expiredReceipts = await receipts
      .find({ at: { $lt: cutoff } }, { projection: { rows: 1 } })
      .sort({ at: 1 })
      .limit(RECEIPTS_PER_BATCH)
      .toArray();
    if (expiredReceipts.length === 0) return;
    const rowIds = expiredReceipts.flatMap(({ rows: rowIds }) => rowIds);
    await libraryCollection<OutboxRow>(db, OUTBOX).deleteMany({
      _id: { $in: rowIds },
      waits: { $exists: false },
    });
    await receipts.deleteMany({ _id: { $in: expiredReceipts.map(({ _id }) => _id) } });
  }
}

export interface PublishedRowStats {
  /** The number of rows that were published before the given time. */
  count: number;
  oldestAt: Date | null;
}

/**
 * Counts the outbox rows that `deleteExpiredRows` would delete for this cutoff. It also returns the earliest
 * publication time that is still on record.
 */
export async function countPublishedBefore(
  db: Db,
  cutoff: Date,
): Promise<PublishedRowStats> {
  const receipts = libraryCollection<Receipt>(db, RECEIPTS);
  const [sum, oldestReceipt] = await Promise.all([
    receipts
      .aggregate<{ count: number }>([
        { $match: { at: { $lt: cutoff } } },
        { $group: { _id: null, count: { $sum: { $size: "$rows" } } } },
      ])
      .next(),
    receipts.findOne({}, { sort: { at: 1 }, projection: { at: 1 } }),
  ]);
  return { count: sum?.count ?? 0, oldestAt: oldestReceipt?.at ?? null };
}
