import { type Migration, upgradeDocuments } from "#backbone/support";
import { UPPER_CASE } from "#shared/migrations/lower-ids";
import { isSameGrant, type UserDoc } from "../model.ts";
import { users } from "../repository.ts";

/**
 * A migration that converts the building ids in users' roles to lower case. Requests use lower-case ids, so a role with
 * an upper-case id could not be revoked.
 */
export const lowercaseRoleBuildingIds: Migration = (db, logger) =>
  upgradeDocuments(
    users(db).find({ "roles.buildingId": UPPER_CASE }),
    (batch) =>
      users(db).bulkWrite(
        batch.map(({ _id, roles }) => ({
          // The filter includes the old roles, so that a concurrent change of the roles is not overwritten.
          updateOne: {
            filter: { _id, roles },
            update: { $set: { roles: lowercaseBuildingIds(roles) } },
          },
        })),
      ),
    logger,
  );

const lowercaseBuildingIds = (roles: UserDoc["roles"]): UserDoc["roles"] =>
  roles
    .map((grant) => ({ ...grant, buildingId: grant.buildingId?.toLowerCase() ?? null }))
    .filter(
      (grant, index, grants) =>
        grants.findIndex((candidate) => isSameGrant(candidate, grant)) === index,
    );
