import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { EmailTakenError } from "../../errors.ts";
import { newUser, viewUser } from "../../model.ts";
import { createUnusableHash } from "../../passwords/hash.ts";
import { saveRegistration } from "../registration.ts";

/**
 * Registers an account without a password. The response looks the same if the address already has an account, so that
 * nobody can find out which addresses are registered.
 */
export const register = implement("iam.register", async ({ params, store, now }) => {
  const { email, locale = "en", timeZone = "UTC" } = params;
  const { displayName = email.slice(0, email.lastIndexOf("@")) } = params;
  const passwordHash = createUnusableHash();
  const user = newUser(
    newId(),
    { email, passwordHash, displayName, locale, timeZone },
    now,
  );
  const save = (): Promise<void> =>
    store.inTransaction((tx) => saveRegistration(tx, user));
  // Tries once more if a concurrent request has just registered the same address. The second attempt finds that
  // account.
  await save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
  return viewUser(user);
});
