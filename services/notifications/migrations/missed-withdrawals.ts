/**
 * A migration that hides notifications from users who lost access under a release that withdrew none. Marketplace
 * providers are checked too, because such releases notified them as if they were residents.
 */
import type { DomainMigration } from "#shared/domain/parts";
import { residents, roles } from "../directory/directory.ts";
import { people } from "../repository.ts";
import { scheduleAccessChecks } from "../withdrawal/withdraw.ts";

const BATCH_SIZE = 100;

export const scheduleMissedWithdrawals: DomainMigration<"notifications"> = async (
  db,
  _,
  store,
) => {
  const candidateIds = await Promise.all([
    roles(db).distinct("userId", { $or: [{ held: false }, { role: "provider" }] }),
    residents(db).distinct("userId", { verified: false, pending: { $ne: true } }),
  ]);
  const uncheckedIds = await people(db).distinct("_id", {
    _id: { $in: candidateIds.flat() },
    deleted: false,
    hasLostRights: { $exists: false },
  });
  for (let offset = 0; offset < uncheckedIds.length; offset += BATCH_SIZE)
    await store.inTransaction(async (tx) => {
      for (const userId of uncheckedIds.slice(offset, offset + BATCH_SIZE))
        await scheduleAccessChecks(tx, { userId });
    });
};
