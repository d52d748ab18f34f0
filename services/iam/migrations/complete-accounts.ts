import { type Migration, upgradeDocuments } from "#backbone/support";
import { createUnusableHash, UNUSABLE_PREFIX } from "../passwords/hash.ts";
import { sessions, users } from "../repository.ts";

const MISSING = { $exists: false };
const UNUSABLE_HASH = new RegExp(`^${UNUSABLE_PREFIX.replaceAll("$", "\\$")}`);

/**
 * A migration that removes the passwords which releases up to 1.9.0 have stored in unverified accounts, because they may
 * be a stranger's. It also adds `isByAdmin` to pending changes of address. Only an administrator can have started one
 * for an unverified account.
 */
export const completeAccounts: Migration = async (db, logger) => {
  await upgradeDocuments(
    users(db).find({ emailVerifiedAt: null, passwordHash: { $not: UNUSABLE_HASH } }),
    (batch) =>
      users(db).bulkWrite(
        batch.map(({ _id }) => ({
          updateOne: {
            filter: { _id, emailVerifiedAt: null },
            update: { $set: { passwordHash: createUnusableHash() } },
          },
        })),
      ),
    logger,
  );
  await users(db).updateMany(
    { "emailChange.id": { $exists: true }, "emailChange.isByAdmin": MISSING },
    [{ $set: { "emailChange.isByAdmin": { $not: ["$emailVerifiedAt"] } } }],
  );
};

/**
 * A migration that adds `sessionVersion` and `isPasswordOnly` to the sessions of earlier releases, with the values that
 * let them keep their rights.
 */
export const completeSessions: Migration = (db, logger) =>
  upgradeDocuments(
    sessions(db).find({
      $or: [{ sessionVersion: MISSING }, { isPasswordOnly: MISSING }],
    }),
    async (batch) => {
      const owners = await users(db)
        .find({ _id: { $in: batch.map(({ userId }) => userId) } })
        .toArray();
      const versions = new Map(owners.map((user) => [user._id, user.sessionVersion]));
      await sessions(db).bulkWrite(
        batch.map(({ _id, userId }) => {
          const defaults = {
            sessionVersion: versions.get(userId) ?? 0,
            isPasswordOnly: false,
          };
          const update = [{ $replaceWith: { $mergeObjects: [defaults, "$$ROOT"] } }];
          return { updateOne: { filter: { _id }, update } };
        }),
      );
    },
    logger,
  );
