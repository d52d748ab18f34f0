import { type Migration, upgradeDocuments } from "#backbone/support";
import { mergeHeld, UPPER_CASE } from "#shared/mongo/lower-ids";
import { ROLES, type RoleDoc } from "./directory.ts";

/** Events name buildings in lower case, so a role under another spelling would outlast its revocation. */
export const lowerRoleIds: Migration = (db, logger) => {
  const roles = db.collection<RoleDoc>(ROLES);
  const lower = async (upper: RoleDoc): Promise<void> => {
    const { userId, role } = upper;
    const buildingId = upper.buildingId.toLowerCase();
    const _id = `${userId}/${buildingId}/${role}`;
    const twin = await roles.findOne({ _id });
    const fields = { userId, buildingId, role, ...mergeHeld(upper, twin) };
    // Neither write replaces what an event has stored meanwhile.
    if (twin) await roles.updateOne({ _id, version: twin.version }, { $set: fields });
    else await roles.updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
    await roles.deleteOne({ _id: upper._id });
  };
  return upgradeDocuments(
    roles.find({ buildingId: UPPER_CASE }),
    async (batch) => {
      for (const upper of batch) await lower(upper);
    },
    logger,
  );
};
