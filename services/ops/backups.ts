/** When the latest backup was taken. The command `backup` records it; a metric and `doctor` report its age. */
import type { Db } from "mongodb";
import type { Backbone } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";

export interface BackupDoc {
  _id: "latest";
  /** Before the first backup: the first start, since which one is due. */
  at: Date;
  /** null: there is no backup yet. */
  place: { host: string; folder: string } | null;
  /** Of the latest attempt, if that has failed. */
  failure?: { at: Date; reason: string };
}

const LATEST = { _id: "latest" } as const;
const backups = declareCollection<BackupDoc>("backups");

export const findLatestBackup = (db: Db): Promise<BackupDoc | null> =>
  backups(db).findOne(LATEST);

export async function recordBackup(
  db: Db,
  backup: Pick<BackupDoc, "at" | "place">,
): Promise<void> {
  await backups(db).updateOne(
    LATEST,
    { $set: backup, $unset: { failure: true } },
    { upsert: true },
  );
}

export async function recordBackupFailure(
  db: Db,
  failure: Required<BackupDoc>["failure"],
): Promise<void> {
  await backups(db).updateOne(LATEST, { $set: { failure } });
}

/** A backup holds the failure of the attempt before it, which it has ended itself. */
export async function forgetBackupFailure(db: Db): Promise<void> {
  await backups(db).updateOne(LATEST, { $unset: { failure: true } });
}

export async function sampleBackupAge(backbone: Backbone): Promise<void> {
  const { metrics, clock } = backbone;
  const db = backbone.database("ops");
  await backups(db).updateOne(
    LATEST,
    { $setOnInsert: { at: clock(), place: null } },
    { upsert: true },
  );
  metrics.sampleForReaders(async () => {
    const latest = await findLatestBackup(db);
    if (latest)
      metrics.set(
        "backup.age.seconds",
        (clock().getTime() - latest.at.getTime()) / 1_000,
        {},
      );
  });
}
