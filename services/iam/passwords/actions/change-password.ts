import { checkWithLimits } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import { SessionEndedError, WrongPasswordError } from "../../errors.ts";
import { withPassword } from "../../model.ts";
import { findUser } from "../../repository.ts";
import { endAccess } from "../../sessions/end-access.ts";
import { loginLimits } from "../../sessions/limits.ts";
import { hashPassword, passwordMatches } from "../hash.ts";
import { checkPassword } from "../strength.ts";

export const changePassword = implement(
  "iam.changePassword",
  async ({ deps: { invalidateActorCache }, params, actor, store, now, clientIp }) => {
    const { userId } = actor;
    const account = await findUser(store.db, userId);
    if (!account) throw new SessionEndedError();
    // Wrong passwords count towards the login limits, so that a stolen session can't be used to guess the password.
    const limits = loginLimits(account.email, clientIp);
    const isCorrect = () => passwordMatches(account.passwordHash, params.currentPassword);
    if (!(await checkWithLimits(store.db, limits, now, isCorrect)))
      throw new WrongPasswordError();
    await checkPassword(
      params.newPassword,
      [account.email, account.displayName],
      "newPassword",
    );
    const passwordHash = await hashPassword(params.newPassword);
    await store.inTransaction((tx) =>
      endAccess(tx, userId, "password_changed", (user) => {
        if (user.passwordHash !== account.passwordHash) throw new WrongPasswordError();
        return withPassword(passwordHash);
      }),
    );
    invalidateActorCache(userId);
    return {};
  },
);
