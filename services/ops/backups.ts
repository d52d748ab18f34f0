/**
 * Stores when the latest backup was taken. The `backup` command writes this record, and a metric and the `doctor`
 * command report the backup's age.
 */
import type { Db } from "mongodb";
import type { Backbone } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";

export interface BackupDoc {
  _id: "latest";
  /**
   * The time of the latest backup. Before the first backup, it is the time of the installation's first start, so that
   * the reported age also grows if no backup is ever taken.
   */
  at: Date;
  /** Where the latest backup was written, or null if there is no backup yet. */
  place: { host: string; folder: string } | null;
  /** The time and reason of the failure, if the latest attempt to take a backup has failed. */
  failure?: { at: Date; reason: string };
}

const LATEST_FILTER = { _id: "latest" } as const;
const backups = declareCollection<BackupDoc>("backups");

export const findLatestBackup = (db: Db): Promise<BackupDoc | null> =>
  backups(db).findOne(LATEST_FILTER);

export async function recordBackup(
  db: Db,
  backup: Pick<BackupDoc, "at" | "place">,
): Promise<void> {
  await backups(db).updateOne(
    LATEST_FILTER,
    { $set: backup, $unset: { failure: true } },
    { upsert: true },
  );
}

export async function recordBackupFailure(
  db: Db,
  failure: Required<BackupDoc>["failure"],
): Promise<void> {
  await backups(db).updateOne(LATEST_FILTER, { $set: { failure } });
}

/**
 * Removes the record of a failed backup attempt. Call it after a restore: a backup is written before its own success is
 * recorded, so the restored data may still show the failure of the attempt before it.
 */
export async function forgetBackupFailure(db: Db): Promise<void> {
  await backups(db).updateOne(LATEST_FILTER, { $unset: { failure: true } });
}

export async function sampleBackupAge(backbone: Backbone): Promise<void> {
  const { metrics, clock } = backbone;
  const db = backbone.database("ops");
  await backups(db).updateOne(
    LATEST_FILTER,
    { $setOnInsert: { at: clock(), place: null } },
    { upsert: true },
  );
  metrics.sampleForReaders(async () => {
    const latestBackup = await findLatestBackup(db);
    if (latestBackup)
      metrics.set(
        "backup.age.seconds",
        (clock().getTime() - latestBackup.at.getTime()) / 1_000,
        {},
      );
  });
}
