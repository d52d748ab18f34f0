import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import { save } from "#shared/mongo/save";
import { EmailTakenError, LastAdminError } from "./errors.ts";
import type { SessionDoc, UserDoc } from "./model.ts";

export const users = declareCollection<UserDoc>("users");
export const sessions = declareCollection<SessionDoc>("sessions");

export const findUser = (db: Db, id: string) => users(db).findOne({ _id: id });
export const findUserByEmail = (db: Db, email: string) => users(db).findOne({ email });

/** @throws EmailTakenError */
export async function insertUser(tx: Tx<"iam">, user: UserDoc): Promise<void> {
  try {
    await users(tx).insertOne(user);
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
  const user = await users(tx).findOne({ _id: id });
  if (!user) throw new NotFoundError("The user");
  checkVersion(user, expected);
  return save(tx, users, user, change(user));
}

/** Stores the new hash of the same password, unless the password was changed in the meantime. */
export const renewHash = (db: Db, { _id, passwordHash }: UserDoc, renewed: string) =>
  users(db).updateOne({ _id, passwordHash }, { $set: { passwordHash: renewed } });

/** Ends every session: refresh tokens here, access tokens through the version that `changeUser` has increased. */
export const endSessions = (tx: Tx<"iam">, userId: string) =>
  sessions(tx).updateMany({ userId, endedAt: null }, { $set: { endedAt: tx.now } });

/**
 * Call it after revoking an administrator's role. It writes a guard document, so that two simultaneous changes
 * conflict. @throws LastAdminError
 */
export async function keepAnAdmin(tx: Tx<"iam">): Promise<void> {
  await tx
    .collection<{ _id: string; changes: number }>("guards")
    .updateOne({ _id: "admins" }, { $inc: { changes: 1 } }, { upsert: true });
  const admins = await users(tx).countDocuments({ "roles.role": "admin" });
  if (admins === 0) throw new LastAdminError();
}

export const endSession = (tx: Tx<"iam">, id: string) =>
  sessions(tx).updateOne({ _id: id, endedAt: null }, { $set: { endedAt: tx.now } });
