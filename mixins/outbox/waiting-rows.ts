/**
 * Finds the outbox rows that wait to be published, for metrics and health checks. These are the rows that were inserted
 * after the last published row, and the rows that are marked for a retry. The queries stay cheap in a large outbox. The
 * price is that an older row which the relay has missed is not counted, but the relay's next sweep publishes it.
 */
import type { Db, Filter } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import {
  getWaitStart,
  OUTBOX,
  type OutboxRow,
  SET_BY_SERVER,
  STREAMED_ROWS,
  WAITING_ROWS,
} from "./row.ts";

/**
 * Counts the outbox rows that wait to be published.
 * @param limit the number at which counting stops, separately for new rows and for rows that wait for a retry
 * @param retryFilter selects which of the rows that wait for a retry are counted
 */
export async function countPendingRows(
  db: Db,
  limit?: number,
  retryFilter = WAITING_ROWS,
): Promise<number> {
  const options = limit === undefined ? {} : { limit };
  const counts = await Promise.all(
    [await loadNewRowsFilter(db), retryFilter].map((filter) =>
      libraryCollection<OutboxRow>(db, OUTBOX).countDocuments(filter, options),
    ),
  );
  return counts.reduce((sum, count) => sum + count);
}

/**
 * Returns the time since which the oldest unpublished row has waited, or null if no row waits.
 * @param retryFilter selects which of the rows that wait for a retry are considered
 */
export async function findOldestPendingTime(
  db: Db,
  retryFilter = WAITING_ROWS,
): Promise<Date | null> {
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
  const projection = { timestamp: 1, arrived: 1, waits: 1 };
  const oldestRows = await Promise.all([
    outbox.findOne(await loadNewRowsFilter(db), { sort: { arrived: 1 }, projection }),
    outbox.findOne(retryFilter, { sort: { waits: 1 }, projection }),
  ]);
  const times = oldestRows.flatMap((row) => (row ? getWaitStart(row).getTime() : []));
  return times.length > 0 ? new Date(Math.min(...times)) : null;
}

async function loadNewRowsFilter(db: Db): Promise<Filter<OutboxRow>> {
  const latestReceipt = await libraryCollection<Receipt>(db, RECEIPTS).findOne(
    {},
    { sort: { upTo: -1 }, projection: { upTo: 1 } },
  );
  return { ...STREAMED_ROWS, arrived: { $gt: latestReceipt?.upTo ?? SET_BY_SERVER } };
}
