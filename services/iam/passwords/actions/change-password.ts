import { implement } from "#shared/domain/implement";
import { SessionEndedError, WrongPasswordError } from "../../errors.ts";
import { withPassword } from "../../model.ts";
import { changeUser, endSessions, findUser } from "../../repository.ts";
import { guess, loginLimits } from "../../sessions/attempt-limits.ts";
import { hashPassword, passwordMatches } from "../hash.ts";
import { checkPassword } from "../strength.ts";

export const changePassword = implement(
  "iam.changePassword",
  async ({ deps: { sessionChanged }, params, actor, store, now, clientIp }) => {
    const { userId } = actor;
    const known = await findUser(store.db, userId);
    if (!known) throw new SessionEndedError();
    // Limits attempts, so that a stolen session can't be used to guess the password.
    const limits = loginLimits(known.email, clientIp);
    const isRight = () => passwordMatches(known.passwordHash, params.currentPassword);
    if (!(await guess(store.db, limits, now, isRight))) throw new WrongPasswordError();
    await checkPassword(
      params.newPassword,
      [known.email, known.displayName],
      "newPassword",
    );
    const passwordHash = await hashPassword(params.newPassword);
    await store.inTransaction(async (tx) => {
      await changeUser(tx, userId, (user) => {
        if (user.passwordHash !== known.passwordHash) throw new WrongPasswordError();
        return withPassword(user, passwordHash);
      });
      await endSessions(tx, userId);
    });
    sessionChanged(userId);
    return {};
  },
);
