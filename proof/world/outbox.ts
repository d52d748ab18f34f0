/** What the relay still has to publish: exact, but it reads the whole outbox. */
import type { Db, Filter } from "mongodb";
import { OUTBOX } from "#backbone/operations";
import {
  RECEIPTS,
  type Receipt,
  readPublicationTimes,
} from "../../mixins/outbox/receipts.ts";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import { countPendingRows } from "../../mixins/outbox/waiting-rows.ts";

/** The relay's own outbox has fence rows, which nobody publishes. */
const EVENTS = { failed: { $exists: false }, fence: { $exists: false } };

/** @returns ids of the rows without a receipt, and of those that were requested again */
export async function unpublished(
  db: Db,
  filter: Filter<OutboxRow> = {},
): Promise<string[]> {
  const rows = await db
    .collection<OutboxRow>(OUTBOX)
    .find({ ...EVENTS, ...filter }, { projection: { waits: 1 } })
    .toArray();
  const receipts = await db.collection<Receipt>(RECEIPTS).find().toArray();
  const published = new Set(receipts.flatMap(({ rows }) => rows));
  return rows.flatMap(({ _id, waits }) => (waits || !published.has(_id) ? _id : []));
}

/** Counts unpublished rows. The count is exact only when few are left, which is what most callers wait for. */
export async function countUnpublished(db: Db): Promise<number> {
  const waiting = await countPendingRows(db);
  return waiting > 0 ? waiting : (await unpublished(db)).length;
}

/** Each of these rows has a receipt, and none was requested again since. */
export async function arePublished(db: Db, ids: readonly string[]): Promise<boolean> {
  const again = { _id: { $in: [...ids] }, waits: { $exists: true } };
  const waiting = await db.collection<OutboxRow>(OUTBOX).countDocuments(again);
  return waiting === 0 && (await readPublicationTimes(db, ids)).size === ids.length;
}
