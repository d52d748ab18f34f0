/**
 * Records a restore that has started but not finished. Every node checks this before it starts, because a partly
 * restored database must not be used. Running the same restore again continues it.
 */
import type { Collection, MongoClient } from "mongodb";
import type { PauseDoc } from "#backbone/operations";

export interface UnfinishedRestore {
  _id: "restore";
  /** Time of the backup, ISO 8601. */
  at: string;
  /** All services to restore, and those already finished. */
  services: string[];
  done: string[];
  /** Ids of people who have deleted their account since the backup. */
  left: string[];
  /** Absent if release 1.0.0 has begun the restore. */
  numbers?: IssuedNumbers;
  /** Those that were in force before the restore. Absent before release 1.5.0. */
  pauses?: PauseDoc[];
}

/** What the replaced databases knew about invoice and ticket numbers. */
export interface IssuedNumbers {
  /** They were in use when the backup was taken, so they have seen what followed. */
  followBackup: boolean;
  /** By service. */
  counters: Record<string, { _id: string; value: number }[]>;
  /** The order in which buildings began to use an invoice prefix, which is part of their references. */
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

/** @throws HalfRestoredError */
export async function refuseHalfRestored(
  client: MongoClient,
  prefix: string,
): Promise<void> {
  const found = await unfinishedRestores(client, prefix).findOne();
  if (found) throw new HalfRestoredError(found);
}
