import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isDuplicateKey, makeIndexes } from "#backbone/support";
import { deputies } from "./deputies/deputy.ts";
import { EmailTakenError, LastAdminError } from "./errors.ts";
import { staffInvitations } from "./invitations/staff-invitations.ts";
import type { SessionDoc, UserDoc } from "./model.ts";
import { challenges, passkeys } from "./passkeys/passkeys.ts";
import { tries } from "./sessions/attempt-limits.ts";

export const users = (db: Db) => db.collection<UserDoc>("users");
export const sessions = (db: Db) => db.collection<SessionDoc>("sessions");

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    users(db).createIndexes([
      { key: { email: 1 }, unique: true },
      { key: { "roles.role": 1 } },
      { key: { "roles.buildingId": 1, _id: -1 } },
    ]),
    makeIndexes(sessions(db), [
      { key: { userId: 1 } },
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]),
    makeIndexes(staffInvitations(db), [
      { key: { buildingId: 1, email: 1 }, unique: true },
      { key: { buildingId: 1, _id: -1 } },
      { key: { email: 1 } },
      { key: { invitedBy: 1 } },
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]),
    deputies(db).createIndexes([
      { key: { buildingIds: 1, _id: -1 } },
      { key: { userId: 1 } },
      { key: { namedById: 1 } },
    ]),
    passkeys(db).createIndexes([
      { key: { userId: 1, id: -1 } },
      { key: { id: 1 }, unique: true },
    ]),
    makeIndexes(challenges(db), [{ key: { expiresAt: 1 }, expireAfterSeconds: 0 }]),
    makeIndexes(tries(db), [{ key: { until: 1 }, expireAfterSeconds: 0 }]),
  ]);
}

export const findUser = (db: Db, id: string) => users(db).findOne({ _id: id });
export const findUserByEmail = (db: Db, email: string) => users(db).findOne({ email });

/** @throws EmailTakenError */
export async function insertUser(tx: Tx<"iam">, user: UserDoc): Promise<void> {
  try {
    await tx.collection<UserDoc>("users").insertOne(user);
  } catch (error) {
    if (isDuplicateKey(error)) throw new EmailTakenError();
    throw error;
  }
}

/** Reads the user, lets `change` decide, and writes the next version. @throws NotFoundError, VersionMismatchError */
export async function changeUser(
  tx: Tx<"iam">,
  id: string,
  change: (user: UserDoc) => Partial<UserDoc>,
  expected?: number,
): Promise<UserDoc> {
  const user = await tx.collection<UserDoc>("users").findOne({ _id: id });
  if (!user) throw new NotFoundError("The user");
  checkVersion(user, expected);
  const next: UserDoc = {
    ...user,
    ...change(user),
    version: user.version + 1,
    updatedAt: tx.now,
  };
  const { _id, ...fields } = next;
  await tx.collection<UserDoc>("users").updateOne({ _id: id }, { $set: fields });
  return next;
}

/** Stores the new hash of the same password, unless the password was changed in the meantime. */
export const renewHash = (db: Db, { _id, passwordHash }: UserDoc, renewed: string) =>
  users(db).updateOne({ _id, passwordHash }, { $set: { passwordHash: renewed } });

/** Ends every session: refresh tokens here, access tokens through the version that `changeUser` has increased. */
export const endSessions = (tx: Tx<"iam">, userId: string) =>
  tx
    .collection<SessionDoc>("sessions")
    .updateMany({ userId, endedAt: null }, { $set: { endedAt: tx.now } });

/**
 * Call it after revoking an administrator's role. It writes a guard document, so that two simultaneous changes
 * conflict. @throws LastAdminError
 */
export async function keepAnAdmin(tx: Tx<"iam">): Promise<void> {
  await tx
    .collection<{ _id: string; changes: number }>("guards")
    .updateOne({ _id: "admins" }, { $inc: { changes: 1 } }, { upsert: true });
  const admins = await tx
    .collection<UserDoc>("users")
    .countDocuments({ "roles.role": "admin" });
  if (admins === 0) throw new LastAdminError();
}

export const endSession = (tx: Tx<"iam">, id: string) =>
  tx
    .collection<SessionDoc>("sessions")
    .updateOne({ _id: id, endedAt: null }, { $set: { endedAt: tx.now } });
