/** Deletes accounts again that were deleted after the backup and would return with it. */
import type { MongoClient } from "mongodb";
import { inTransaction } from "#backbone/operations";
import { ERASED, type ErasedDoc } from "#backbone/support";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../../services/contracts.ts";
import { DELETE_AGAIN } from "../../../services/iam/contract.ts";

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
  const options = {
    client,
    db: client.db(`${prefix}_iam`),
    service: "iam",
    registry: createRegistry(contracts),
    now: new Date(),
    cause: { actorId: "system:restore" },
  };
  for (const userId of userIds)
    await inTransaction(options, (tx) =>
      tx.schedule({ kind: DELETE_AGAIN, key: userId, data: { userId } }),
    );
}
