import { decodeJwt } from "jose";
import { later, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import {
  AlreadyVerifiedError,
  VerificationExpiredError,
  VerificationTokenError,
} from "../../errors.ts";
import { publishUpdated } from "../../events.ts";
import { type UserDoc, viewUser } from "../../model.ts";
import { hashPassword } from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { findUser } from "../../repository.ts";
import { endAccess } from "../../sessions/end-access.ts";
import { VERIFICATION_TTL_S } from "../../sessions/tokens.ts";
import { announceVerified } from "../registration.ts";

export const verificationToken = implement(
  "iam.verificationToken",
  async ({ deps: { loadSecrets }, params, store, now }) => {
    const user = await findUser(store.db, params.userId);
    if (!user) throw new NotFoundError("The user");
    const { tokens } = await loadSecrets();
    return {
      alreadyVerified: user.emailVerifiedAt !== null,
      token: await tokens.signVerification(user._id, user.email, now),
      email: user.email,
      expiresAt: later(now, VERIFICATION_TTL_S * 1000).toISOString(),
    };
  },
);

/** @throws VerificationTokenError, AlreadyVerifiedError */
function checkUnverified(user: UserDoc | null | undefined, email: string): void {
  if (user?.email !== email) throw new VerificationTokenError();
  if (user.emailVerifiedAt) throw new AlreadyVerifiedError();
}

export const checkVerification = implement(
  "iam.checkVerification",
  async ({ deps: { loadSecrets }, params: { token }, store: { db }, now }) => {
    const { tokens } = await loadSecrets();
    const claims = await tokens
      .readVerification(token, now)
      .catch(async (error: unknown) => {
        // An expired token has a valid signature. If it was used before it expired, its owner needs no new link.
        const userId = error instanceof VerificationExpiredError && decodeJwt(token).sub;
        const isUsed = userId && (await findUser(db, userId))?.emailVerifiedAt;
        throw isUsed ? new AlreadyVerifiedError() : error;
      });
    checkUnverified(await findUser(db, claims.userId), claims.email);
    return {};
  },
);

export const verifyEmail = implement(
  "iam.verifyEmail",
  async ({ deps: { loadSecrets }, logAccount, params, store, now }) => {
    const { token, password, ...profile } = params;
    const { tokens } = await loadSecrets();
    const { userId, email } = await tokens.readVerification(token, now);
    logAccount(userId);
    if (password !== undefined)
      await checkPassword(password, [email, profile.displayName ?? ""]);
    const newPassword = password !== undefined && {
      passwordHash: await hashPassword(password),
    };
    return store.inTransaction(async (tx) => {
      const user = await endAccess(tx, userId, "first_password", (storedUser) => {
        checkUnverified(storedUser, email);
        return { ...profile, ...newPassword, emailVerifiedAt: now };
      });
      if (Object.keys(profile).length > 0) publishUpdated(tx, user, profile);
      announceVerified(tx, user);
      return viewUser(user);
    });
  },
);
