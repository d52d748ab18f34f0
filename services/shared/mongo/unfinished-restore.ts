/**
 * Defines the record of a restore from a backup that has started but not finished. A node fails to start while this
 * record exists, because a partly restored database must not be used. Running the same restore again continues it.
 */
import type { Collection, MongoClient } from "mongodb";
import type { PauseDoc } from "#backbone/operations";

export interface UnfinishedRestore {
  _id: "restore";
  /** The time of the backup that is being restored, in ISO 8601. */
  at: string;
  /** The names of all services to restore. `done` lists the services whose restore has finished. */
  services: string[];
  done: string[];
  /** The ids of the users who deleted their account after the backup was taken. */
  left: string[];
  /** The invoice and ticket numbers that were issued before the restore. */
  numbers?: IssuedNumbers;
  /** The pauses of consumers and jobs that were in force before the restore. */
  pauses?: PauseDoc[];
}

/**
 * The state of the invoice and ticket numbers, read from the databases before the restore replaced them. It prevents
 * numbers from being issued twice.
 */
export interface IssuedNumbers {
  /**
   * True if the databases that the restore replaces continue the backup's history, because they were already in use
   * when the backup was taken. Their counters then include all numbers that were issued after the backup.
   */
  followBackup: boolean;
  /** The time of the latest backup whose history those databases continue. It is absent if they continue none. */
  followedBackupAt?: Date;
  /** The counters of invoice and ticket numbers, by the name of the service. */
  counters: Record<string, { _id: string; value: number }[]>;
  /**
   * For each prefix of invoice numbers, the buildings that share it, in the order in which they began to use it. The
   * restore must keep this order, because a building's index in the list is part of the references that payers quote in
   * bank transfers.
   */
  prefixes: { _id: string; buildingIds: string[] }[];
}

export const UNFINISHED_RESTORE = "unfinished_restore";

export const unfinishedRestores = (
  client: MongoClient,
  prefix: string,
): Collection<UnfinishedRestore> =>
  client.db(`${prefix}_relay`).collection(UNFINISHED_RESTORE);

class HalfRestoredError extends Error {
  constructor({ at, services, done }: UnfinishedRestore) {
    super(
      `The databases are only partly restored (${done.length} of ${services.length} services, backup of ${at}). ` +
        "Remedy: run the same `npm run restore` command again until it completes.",
    );
    this.name = "HalfRestoredError";
  }
}

/**
 * Checks that no restore from a backup is unfinished.
 * @throws HalfRestoredError if the databases are only partly restored
 */
export async function assertNoUnfinishedRestore(
  client: MongoClient,
  prefix: string,
): Promise<void> {
  const restore = await unfinishedRestores(client, prefix).findOne();
  if (restore) throw new HalfRestoredError(restore);
}
