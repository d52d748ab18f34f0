import { isDeepStrictEqual } from "node:util";
import { implement } from "#shared/domain/implement";
import { ResetTokenError } from "../../errors.ts";
import { publishEmailVerified, publishUpdated } from "../../events.ts";
import { type UserDoc, withPassword } from "../../model.ts";
import { findUser } from "../../repository.ts";
import { endAccess } from "../../sessions/end-access.ts";
import type { ResetClaims } from "../../sessions/tokens.ts";
import { hashPassword, hasPassword } from "../hash.ts";
import { toResetClaims } from "../reset.ts";
import { checkPassword } from "../strength.ts";

/** @throws ResetTokenError if the password or the address has changed since the token was made */
function checkClaims(user: UserDoc | null, claims: ResetClaims): asserts user is UserDoc {
  if (!user || !isDeepStrictEqual(toResetClaims(user), claims))
    throw new ResetTokenError();
}

export const checkReset = implement(
  "iam.checkReset",
  async ({ deps, params, store, now }) => {
    const { tokens } = await deps.loadSecrets();
    const claims = await tokens.readReset(params.token, now);
    checkClaims(await findUser(store.db, claims.userId), claims);
    return {};
  },
);

export const resetPassword = implement(
  "iam.resetPassword",
  async ({
    deps: { loadSecrets, invalidateActorCache },
    logAccount,
    params,
    store,
    now,
  }) => {
    const { token, password, ...profile } = params;
    const { tokens } = await loadSecrets();
    const claims = await tokens.readReset(token, now);
    const { userId } = claims;
    logAccount(userId);
    const account = await findUser(store.db, userId);
    checkClaims(account, claims);
    await checkPassword(password, [
      account.email,
      profile.displayName ?? account.displayName,
    ]);
    const passwordHash = await hashPassword(password);
    const cause = hasPassword(account) ? "password_reset" : "first_password";
    await store.inTransaction(async (tx) => {
      const updatedUser = await endAccess(tx, userId, cause, (user) => {
        // Checks again inside the transaction. If two requests use the same token at once, the second one finds the
        // password changed, and fails.
        checkClaims(user, claims);
        // The reset token came by e-mail, so using it also verifies the address.
        const emailVerifiedAt = user.emailVerifiedAt ?? now;
        return { ...profile, ...withPassword(passwordHash), emailVerifiedAt };
      });
      if (profile.displayName) publishUpdated(tx, updatedUser, profile);
      if (!account.emailVerifiedAt) publishEmailVerified(tx, updatedUser);
    });
    invalidateActorCache(userId);
    return {};
  },
);
