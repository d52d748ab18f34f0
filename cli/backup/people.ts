/** Deletes accounts again that were deleted after the backup and would return with it. */
import type { MongoClient } from "mongodb";
import { ERASED, type ErasedDoc } from "#backbone/support";
import { DELETE_AGAIN_JOB } from "../../services/iam/contract.ts";
import { writeAs } from "../installation/transaction.ts";

/** Reads the ids from the databases that will be replaced, before that happens. @returns ids */
export async function leftSince(
  client: MongoClient,
  prefix: string,
  at: Date,
): Promise<string[]> {
  const found = await client
    .db(`${prefix}_iam`)
    .collection<ErasedDoc>(ERASED)
    .find({ at: { $gte: at }, _id: { $not: /^meeting:/ } }, { projection: { _id: 1 } })
    .toArray();
  return found.map(({ _id }) => _id);
}

/** Creates a job in iam for each account. The first node then deletes it as its owner had requested, in all services. */
export async function deleteOnceMore(
  client: MongoClient,
  prefix: string,
  userIds: readonly string[],
): Promise<void> {
  for (const userId of userIds)
    await writeAs({ client, prefix }, "iam", "system:restore", (tx) =>
      tx.schedule({ kind: DELETE_AGAIN_JOB, key: userId, data: { userId } }),
    );
}
