import { type Migration, upgradeDocuments } from "#backbone/support";
import { UPPER_CASE } from "#shared/mongo/lower-ids";
import { sameGrant, type UserDoc } from "../model.ts";
import { users } from "../repository.ts";

/** Requests name buildings in lower case, so a role under another spelling could not be revoked. */
export const lowerRoleIds: Migration = (db, logger) =>
  upgradeDocuments(
    users(db).find({ "roles.buildingId": UPPER_CASE }),
    (batch) =>
      users(db).bulkWrite(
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

const lowered = (roles: UserDoc["roles"]): UserDoc["roles"] =>
  roles
    .map((grant) => ({ ...grant, buildingId: grant.buildingId?.toLowerCase() ?? null }))
    .filter((grant, at, all) => all.findIndex((one) => sameGrant(one, grant)) === at);
