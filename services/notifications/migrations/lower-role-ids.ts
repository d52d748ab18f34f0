import { type Migration, upgradeDocuments } from "#backbone/support";
import { mergeRoleStates, UPPER_CASE } from "#shared/migrations/lower-ids";
import { type RoleDoc, roles } from "../directory/directory.ts";

/**
 * Converts the building ids of stored roles to lower case. Events contain building ids in lower case, so a role that is
 * stored under an upper-case id would never be revoked.
 */
export const lowerRoleIds: Migration = (db, logger) => {
  const convertRole = async (upperCaseRole: RoleDoc): Promise<void> => {
    const { userId, role } = upperCaseRole;
    const buildingId = upperCaseRole.buildingId.toLowerCase();
    const _id = `${userId}/${buildingId}/${role}`;
    const lowerCaseRole = await roles(db).findOne({ _id });
    const fields = {
      userId,
      buildingId,
      role,
      ...mergeRoleStates(upperCaseRole, lowerCaseRole),
    };
    // Both writes are conditional, so that they don't overwrite a role that an event has stored since the read above.
    if (lowerCaseRole)
      await roles(db).updateOne(
        { _id, version: lowerCaseRole.version },
        { $set: fields },
      );
    else await roles(db).updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
    await roles(db).deleteOne({ _id: upperCaseRole._id });
  };
  return upgradeDocuments(
    roles(db).find({ buildingId: UPPER_CASE }),
    async (batch) => {
      for (const upperCaseRole of batch) await convertRole(upperCaseRole);
    },
    logger,
  );
};
