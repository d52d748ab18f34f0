import { implement } from "#shared/domain/implement";
import { ResetTokenError } from "../../errors.ts";
import { publishEmailVerified } from "../../events.ts";
import { withPassword } from "../../model.ts";
import { changeUser, endSessions, findUser } from "../../repository.ts";
import { fingerprintOf, hashPassword } from "../hash.ts";
import { checkPassword } from "../strength.ts";

export const resetPassword = implement(
  "iam.resetPassword",
  async ({ deps: { secrets, sessionChanged }, params, store, now }) => {
    const { tokens } = await secrets();
    const { userId, password } = await tokens.readReset(params.token, now);
    const known = await findUser(store.db, userId);
    if (!known || fingerprintOf(known.passwordHash) !== password)
      throw new ResetTokenError();
    await checkPassword(params.password, [known.email, known.displayName]);
    const passwordHash = await hashPassword(params.password);
    await store.inTransaction(async (tx) => {
      const changed = await changeUser(tx, userId, (user) => {
        // If a token is used twice at once, the second request finds a different password.
        if (fingerprintOf(user.passwordHash) !== password) throw new ResetTokenError();
        // Receiving the e-mail proves ownership of the address.
        const emailVerifiedAt = user.emailVerifiedAt ?? now;
        return { ...withPassword(user, passwordHash), emailVerifiedAt };
      });
      if (!known.emailVerifiedAt) publishEmailVerified(tx, changed);
      await endSessions(tx, userId);
    });
    sessionChanged(userId);
    return {};
  },
);
