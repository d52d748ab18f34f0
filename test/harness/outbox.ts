/** Finds the outbox rows that the relay has yet to publish. The result is exact, but needs a scan of the whole outbox. */
import type { Db, Filter } from "mongodb";
import { OUTBOX } from "#backbone/operations";
import {
  RECEIPTS,
  type Receipt,
  readPublicationTimes,
} from "../../mixins/outbox/receipts.ts";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import { countPendingRows } from "../../mixins/outbox/waiting-rows.ts";

/**
 * Leaves out the rows that are never published: failed rows, and the `fence` rows that the relay writes to its own
 * outbox as markers.
 */
const PUBLISHABLE_ROWS = { failed: { $exists: false }, fence: { $exists: false } };

/**
 * Returns the ids of the outbox rows that have no receipt, which is the relay's record of a publication. Rows that must
 * be published again (`waits`) are included.
 */
export async function listUnpublishedIds(
  db: Db,
  filter: Filter<OutboxRow> = {},
): Promise<string[]> {
  const rows = await db
    .collection<OutboxRow>(OUTBOX)
    .find({ ...PUBLISHABLE_ROWS, ...filter }, { projection: { waits: 1 } })
    .toArray();
  const receipts = await db.collection<Receipt>(RECEIPTS).find().toArray();
  const publishedIds = new Set(receipts.flatMap(({ rows }) => rows));
  return rows.flatMap(({ _id, waits }) => (waits || !publishedIds.has(_id) ? _id : []));
}

/** Counts unpublished rows. The count is exact only when few are left, which is what most callers wait for. */
export async function countUnpublished(db: Db): Promise<number> {
  const pendingCount = await countPendingRows(db);
  return pendingCount > 0 ? pendingCount : (await listUnpublishedIds(db)).length;
}

/** Returns true if the relay has recorded the publication of all these rows, and none of them must be published again. */
export async function arePublished(db: Db, ids: readonly string[]): Promise<boolean> {
  const requeuedFilter = { _id: { $in: [...ids] }, waits: { $exists: true } };
  const requeuedCount = await db
    .collection<OutboxRow>(OUTBOX)
    .countDocuments(requeuedFilter);
  return requeuedCount === 0 && (await readPublicationTimes(db, ids)).size === ids.length;
}
