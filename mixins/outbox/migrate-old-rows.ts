/**
 * Outboxes of earlier versions, which marked each published row in a field `publishedAt`. Marked rows expire by their
 * own TTL index, as before. Unmarked ones get a time of arrival, by which the sweep finds them.
 */
import type { Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

const OLD_INDEX = "publishedAt_1";

/** Idempotent, also while nodes of the earlier version are running. */
export async function migrateOldRows(db: Db): Promise<void> {
  const outbox = ownCollection<OutboxRow>(db, OUTBOX);
  if (!(await outbox.indexExists(OLD_INDEX))) return;
  await outbox.updateMany(
    {
      publishedAt: null,
      arrived: { $exists: false },
      waits: { $exists: false },
      failed: { $exists: false },
    },
    { $currentDate: { arrived: { $type: "timestamp" } } },
  );
  const isMarked = await outbox.findOne({ publishedAt: { $gt: new Date(0) } });
  if (!isMarked) await outbox.dropIndex(OLD_INDEX);
}
