import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { EmailTakenError } from "../../errors.ts";
import { newUser, viewUser } from "../../model.ts";
import {
  createUnusableHash,
  hashPassword,
  passwordMatches,
} from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { findUserByEmail } from "../../repository.ts";
import { saveRegistration } from "../registration.ts";

/**
 * Registers an account. The response looks the same if the address already has an account, so that nobody can find out
 * which addresses are registered.
 */
export const register = implement("iam.register", async ({ params, store, now }) => {
  const { email, password, locale = "en", timeZone = "UTC" } = params;
  const { displayName = email.slice(0, email.lastIndexOf("@")) } = params;
  if (password !== undefined) await checkPassword(password, [email, displayName]);
  const passwordHash =
    password === undefined ? createUnusableHash() : await hashPassword(password);
  const user = newUser(
    newId(),
    { email, passwordHash, displayName, locale, timeZone },
    now,
  );
  const save = async (): Promise<void> => {
    const account = await findUserByEmail(store.db, email);
    // A password is always compared with some hash, so that the response time doesn't reveal which addresses are
    // registered. It is never compared with that of a verified account.
    const pendingHash = account?.emailVerifiedAt ? undefined : account?.passwordHash;
    const isSamePassword =
      password !== undefined && (await passwordMatches(pendingHash, password));
    await store.inTransaction((tx) =>
      saveRegistration(tx, user, account && { id: account._id, isSamePassword }),
    );
  };
  // Tries once more if a concurrent request has just registered the same address. The second attempt finds that
  // account.
  await save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
  return viewUser(user);
});
