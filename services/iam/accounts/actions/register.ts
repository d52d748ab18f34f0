import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { EmailTakenError } from "../../errors.ts";
import { newUser, type UserDoc, viewUser } from "../../model.ts";
import { hashPassword } from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { registerOnce } from "../registration.ts";

/** Always returns the same, so that nobody learns whether an account exists. */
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
  const save = () => store.inTransaction((tx) => registerOnce(tx, user));
  // If two requests register the same address at once, the second finds the first.
  await save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
  return viewUser(user);
});
