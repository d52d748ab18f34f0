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

/**
 * Inserts a new account.
 * @throws EmailTakenError if the address already has an account
 */
export async function insertUser(tx: Tx<"iam">, user: UserDoc): Promise<void> {
  try {
    await users(tx).insertOne(user);
  } catch (error) {
    if (isDuplicateKey(error)) throw new EmailTakenError();
    throw error;
  }
}

/**
 * Loads the user, applies the fields that `change` returns, and saves the user with the next version number.
 * @throws NotFoundError, VersionMismatchError
 */
export async function changeUser(
  tx: Tx<"iam">,
  id: string,
  change: (user: UserDoc) => Partial<UserDoc>,
  expectedVersion?: number,
): Promise<UserDoc> {
  const user = await users(tx).findOne({ _id: id });
  if (!user) throw new NotFoundError("The user");
  checkVersion(user, expectedVersion);
  return save(tx, users, user, change(user));
}

/** Stores the new hash of the same password, unless the password was changed in the meantime. */
export const renewHash = (db: Db, { _id, passwordHash }: UserDoc, newHash: string) =>
  users(db).updateOne({ _id, passwordHash }, { $set: { passwordHash: newHash } });

/**
 * Checks that at least one administrator is left. Call it after removing an administrator. It writes to a shared guard
 * document, so that two concurrent removals conflict and can't both pass the check.
 * @throws LastAdminError
 */
export async function checkAdminRemains(tx: Tx<"iam">): Promise<void> {
  await tx
    .collection<{ _id: string; changes: number }>("guards")
    .updateOne({ _id: "admins" }, { $inc: { changes: 1 } }, { upsert: true });
  const adminCount = await users(tx).countDocuments({ "roles.role": "admin" });
  if (adminCount === 0) throw new LastAdminError();
}
