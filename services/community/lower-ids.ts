/** Migrations of ids in upper case. Requests and events name ids in lower case, so nothing could remove these entries. */

import { type Migration, upgradeDocuments } from "#backbone/support";
import { mergeHeld, UPPER_CASE } from "#shared/mongo/lower-ids";
import { type BlockDoc, blockId } from "./messages/conversations.ts";
import type { KnownRole } from "./people/people.ts";
import { blocks, people } from "./repository.ts";

export const lowerBlockIds: Migration = (db, logger) => {
  const lower = async ({ _id, ...block }: BlockDoc): Promise<void> => {
    const blockedId = block.blockedId.toLowerCase();
    // In upper case, the own id passed the check against blocking oneself.
    if (blockedId !== block.blockerId)
      await blocks(db).updateOne(
        { _id: blockId(block.blockerId, blockedId) },
        { $setOnInsert: { ...block, blockedId } },
        { upsert: true },
      );
    await blocks(db).deleteOne({ _id });
  };
  return upgradeDocuments(
    blocks(db).find({ blockedId: UPPER_CASE }),
    async (batch) => {
      for (const block of batch) await lower(block);
    },
    logger,
  );
};

export const lowerRoleIds: Migration = (db, logger) => {
  return upgradeDocuments(
    people(db).find({ "roles.buildingId": UPPER_CASE }),
    (batch) =>
      people(db).bulkWrite(
        batch.map(({ _id, roles }) => ({
          // The filter keeps a change of roles that happens meanwhile.
          updateOne: {
            filter: { _id, roles },
            update: { $set: { roles: lowered(roles) } },
          },
        })),
      ),
    logger,
  );
};

const isUpper = ({ buildingId }: KnownRole): boolean => UPPER_CASE.test(buildingId ?? "");
const heldOf = ({ granted, version }: KnownRole) => ({ held: granted, version });

function lowered(roles: readonly KnownRole[]): KnownRole[] {
  let kept = roles.filter((one) => !isUpper(one));
  for (const upper of roles.filter(isUpper)) {
    const { role } = upper;
    const buildingId = upper.buildingId?.toLowerCase() ?? null;
    const twin = kept.find((one) => one.role === role && one.buildingId === buildingId);
    const { held, version } = mergeHeld(heldOf(upper), twin && heldOf(twin));
    kept = [
      ...kept.filter((one) => one !== twin),
      { role, buildingId, granted: held, version },
    ];
  }
  return kept;
}
