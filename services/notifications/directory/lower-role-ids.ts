import { type Migration, upgradeDocuments } from "#backbone/support";
import { mergeRoleStates, UPPER_CASE } from "#shared/mongo/lower-ids";
import { type RoleDoc, roles } from "./directory.ts";

/** Events name buildings in lower case, so a role under another spelling would outlast its revocation. */
export const lowerRoleIds: Migration = (db, logger) => {
  const lower = async (upper: RoleDoc): Promise<void> => {
    const { userId, role } = upper;
    const buildingId = upper.buildingId.toLowerCase();
    const _id = `${userId}/${buildingId}/${role}`;
    const twin = await roles(db).findOne({ _id });
    const fields = { userId, buildingId, role, ...mergeRoleStates(upper, twin) };
    // Neither write replaces what an event has stored meanwhile.
    if (twin) await roles(db).updateOne({ _id, version: twin.version }, { $set: fields });
    else await roles(db).updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
    await roles(db).deleteOne({ _id: upper._id });
  };
  return upgradeDocuments(
    roles(db).find({ buildingId: UPPER_CASE }),
    async (batch) => {
      for (const upper of batch) await lower(upper);
    },
    logger,
  );
};
