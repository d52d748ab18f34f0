import { later, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { AlreadyVerifiedError, VerificationTokenError } from "../../errors.ts";
import { publishEmailVerified } from "../../events.ts";
import { viewUser } from "../../model.ts";
import { changeUser, findUser } from "../../repository.ts";
import { VERIFICATION_TTL_S } from "../../sessions/tokens.ts";

export const verificationToken = implement(
  "iam.verificationToken",
  async ({ deps: { loadSecrets }, params, store, now }) => {
    const user = await findUser(store.db, params.userId);
    if (!user) throw new NotFoundError("The user");
    const { tokens } = await loadSecrets();
    return {
      alreadyVerified: user.emailVerifiedAt !== null,
      token: await tokens.signVerification(
        user._id,
        user.email,
        user.registrationId ?? "",
        now,
      ),
      email: user.email,
      expiresAt: later(now, VERIFICATION_TTL_S * 1000).toISOString(),
    };
  },
);

export const verifyEmail = implement(
  "iam.verifyEmail",
  async ({ deps: { loadSecrets }, params, store, now }) => {
    const { tokens } = await loadSecrets();
    const { userId, email, registrationId } = await tokens.readVerification(
      params.token,
      now,
    );
    return store.inTransaction(async (tx) => {
      const user = await changeUser(tx, userId, (storedUser) => {
        if (storedUser.email !== email) throw new VerificationTokenError();
        if (storedUser.emailVerifiedAt) throw new AlreadyVerifiedError();
        // Rejects the token if the address has been registered again since, because only the latest registration's
        // e-mail is valid.
        if ((storedUser.registrationId ?? "") !== registrationId)
          throw new VerificationTokenError();
        return { emailVerifiedAt: now };
      });
      publishEmailVerified(tx, user);
      return viewUser(user);
    });
  },
);
