/**
 * Migrations that convert to lower case the ids that earlier releases stored in upper case, in blocks and roles.
 * Requests and events carry lower-case ids, so without the migrations they could never remove such a block or role.
 */

import { type Migration, upgradeDocuments } from "#backbone/support";
import { mergeRoleStates, UPPER_CASE } from "#shared/migrations/lower-ids";
import { type BlockDoc, buildBlockId } from "../messages/conversations.ts";
import type { StoredRole } from "../people/people.ts";
import { blocks, people } from "../repository.ts";

export const lowercaseBlockIds: Migration = (db, logger) => {
  const migrateBlock = async ({ _id, ...block }: BlockDoc): Promise<void> => {
    const blockedId = block.blockedId.toLowerCase();
    // A user could block themselves by sending their own id in upper case. Such a block is deleted without a
    // replacement.
    if (blockedId !== block.blockerId)
      await blocks(db).updateOne(
        { _id: buildBlockId(block.blockerId, blockedId) },
        { $setOnInsert: { ...block, blockedId } },
        { upsert: true },
      );
    await blocks(db).deleteOne({ _id });
  };
  return upgradeDocuments(
    blocks(db).find({ blockedId: UPPER_CASE }),
    async (batch) => {
      for (const block of batch) await migrateBlock(block);
    },
    logger,
  );
};

export const lowercaseRoleIds: Migration = (db, logger) => {
  return upgradeDocuments(
    people(db).find({ "roles.buildingId": UPPER_CASE }),
    (batch) =>
      people(db).bulkWrite(
        batch.map(({ _id, roles }) => ({
          // The filter includes the roles as they were read, so that the update doesn't overwrite a concurrent change
          // of roles.
          updateOne: {
            filter: { _id, roles },
            update: { $set: { roles: lowercaseRoles(roles) } },
          },
        })),
      ),
    logger,
  );
};

const hasUppercaseId = ({ buildingId }: StoredRole): boolean =>
  UPPER_CASE.test(buildingId ?? "");
const toGrantState = ({ granted, version }: StoredRole) => ({ held: granted, version });

function lowercaseRoles(roles: readonly StoredRole[]): StoredRole[] {
  let result = roles.filter((entry) => !hasUppercaseId(entry));
  for (const uppercaseRole of roles.filter(hasUppercaseId)) {
    const { role } = uppercaseRole;
    const buildingId = uppercaseRole.buildingId?.toLowerCase() ?? null;
    const duplicate = result.find(
      (entry) => entry.role === role && entry.buildingId === buildingId,
    );
    const { held, version } = mergeRoleStates(
      toGrantState(uppercaseRole),
      duplicate && toGrantState(duplicate),
    );
    result = [
      ...result.filter((entry) => entry !== duplicate),
      { role, buildingId, granted: held, version },
    ];
  }
  return result;
}
