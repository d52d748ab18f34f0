import { implement } from "#shared/domain/implement";
import { ResetTokenError } from "../../errors.ts";
import { publishEmailVerified } from "../../events.ts";
import { withPassword } from "../../model.ts";
import { changeUser, endSessions, findUser } from "../../repository.ts";
import { computeFingerprint, hashPassword } from "../hash.ts";
import { checkPassword } from "../strength.ts";

export const resetPassword = implement(
  "iam.resetPassword",
  async ({ deps: { loadSecrets, invalidateActorCache }, params, store, now }) => {
    const { tokens } = await loadSecrets();
    const { userId, passwordFingerprint } = await tokens.readReset(params.token, now);
    const account = await findUser(store.db, userId);
    if (!account || computeFingerprint(account.passwordHash) !== passwordFingerprint)
      throw new ResetTokenError();
    await checkPassword(params.password, [account.email, account.displayName]);
    const passwordHash = await hashPassword(params.password);
    await store.inTransaction(async (tx) => {
      const updatedUser = await changeUser(tx, userId, (user) => {
        // Checks again inside the transaction. If two requests use the same token at once, the second one finds the
        // password changed, and fails.
        if (computeFingerprint(user.passwordHash) !== passwordFingerprint)
          throw new ResetTokenError();
        // The reset token came by e-mail, so using it also verifies the address.
        const emailVerifiedAt = user.emailVerifiedAt ?? now;
        return { ...withPassword(user, passwordHash), emailVerifiedAt };
      });
      if (!account.emailVerifiedAt) publishEmailVerified(tx, updatedUser);
      await endSessions(tx, userId);
    });
    invalidateActorCache(userId);
    return {};
  },
);
