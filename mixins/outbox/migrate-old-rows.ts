/**
 * Migrates the outboxes of earlier releases, which marked each published row with `publishedAt`. Published rows still
 * expire through their old TTL index. Unpublished rows get the field `arrived`, which the relay's periodic sweep needs
 * to find them.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

const OLD_INDEX = "publishedAt_1";

/** Migrates one outbox. It is idempotent. */
export async function migrateOldRows(db: Db): Promise<void> {
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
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
  const publishedRow = await outbox.findOne({ publishedAt: { $gt: new Date(0) } });
  if (!publishedRow) await outbox.dropIndex(OLD_INDEX);
}
