/**
 * Repeats the deletion of user accounts that were deleted after the backup, because the restore would otherwise bring
 * them back.
 */
import type { MongoClient } from "mongodb";
import { ERASED, type ErasedDoc } from "#backbone/support";
import { DELETE_AGAIN_JOB } from "../../services/iam/contract.ts";
import { runTransactionAs } from "../installation/transaction.ts";

/**
 * Returns the ids of the users whose accounts were deleted since `backupTime`. Call it before the restore replaces the
 * databases. The collection of deleted accounts also holds lock documents, whose ids begin with `meeting:`. These are
 * not users, so they are skipped.
 */
export async function findUsersDeletedSince(
  client: MongoClient,
  prefix: string,
  backupTime: Date,
): Promise<string[]> {
  const deletions = await client
    .db(`${prefix}_iam`)
    .collection<ErasedDoc>(ERASED)
    .find(
      { at: { $gte: backupTime }, _id: { $not: /^meeting:/ } },
      { projection: { _id: 1 } },
    )
    .toArray();
  return deletions.map(({ _id }) => _id);
}

/**
 * Schedules a job in the `iam` service for each account. After the next start, the job deletes the account in all
 * services, as its owner had requested.
 */
export async function scheduleAccountDeletions(
  client: MongoClient,
  prefix: string,
  userIds: readonly string[],
): Promise<void> {
  for (const userId of userIds)
    await runTransactionAs({ client, prefix }, "iam", "system:restore", (tx) =>
      tx.schedule({ kind: DELETE_AGAIN_JOB, key: userId, data: { userId } }),
    );
}
