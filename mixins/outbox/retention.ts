/** Published events are kept for `OUTBOX_RETENTION_DAYS`. Those without a receipt are never deleted. */
import type { Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/** Receipts per round; each covers up to 1,000 rows. */
const ROUND = 20;

/** Deletes what was published before this time: the rows first, so that none loses its receipt. */
export async function expirePublished(
  db: Db,
  before: Date,
  mayGoOn: () => boolean,
): Promise<void> {
  const receipts = ownCollection<Receipt>(db, RECEIPTS);
  while (mayGoOn()) {
    const expired = await receipts
      .find({ at: { $lt: before } }, { projection: { rows: 1 } })
      .sort({ at: 1 })
      .limit(ROUND)
      .toArray();
    if (expired.length === 0) return;
    const rows = expired.flatMap(({ rows }) => rows);
    await ownCollection<OutboxRow>(db, OUTBOX).deleteMany({
      _id: { $in: rows },
      waits: { $exists: false },
    });
    await receipts.deleteMany({ _id: { $in: expired.map(({ _id }) => _id) } });
  }
}

export interface Published {
  /** Number of published rows before the given time. */
  count: number;
  oldestAt: Date | null;
}

/** What `expirePublished` would delete. */
export async function publishedBefore(db: Db, before: Date): Promise<Published> {
  const receipts = ownCollection<Receipt>(db, RECEIPTS);
  const [sum, oldest] = await Promise.all([
    receipts
      .aggregate<{ count: number }>([
        { $match: { at: { $lt: before } } },
        { $group: { _id: null, count: { $sum: { $size: "$rows" } } } },
      ])
      .next(),
    receipts.findOne({}, { sort: { at: 1 }, projection: { at: 1 } }),
  ]);
  return { count: sum?.count ?? 0, oldestAt: oldest?.at ?? null };
}
