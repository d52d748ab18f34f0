import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { EmailTakenError } from "../../errors.ts";
import { newUser, type UserDoc, viewUser } from "../../model.ts";
import { hashPassword } from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { saveRegistration } from "../registration.ts";

/**
 * Registers an account. The response looks the same if the address already has an account, so that nobody can find out
 * which addresses are registered.
 */
export const register = implement("iam.register", async ({ params, store, now }) => {
  await checkPassword(params.password, [params.email, params.displayName]);
  const { email, displayName, locale = "en", timeZone = "UTC" } = params;
  const registration = {
    email,
    passwordHash: await hashPassword(params.password),
    displayName,
    locale,
    timeZone,
  };
  const user: UserDoc = {
    ...newUser(newId(), registration, now),
    registrationId: newId(),
  };
  const save = () => store.inTransaction((tx) => saveRegistration(tx, user));
  // Tries once more if a concurrent request has just registered the same address. The second attempt finds that
  // account.
  await save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
  return viewUser(user);
});
