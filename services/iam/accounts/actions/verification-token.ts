import { later, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findUser } from "../../repository.ts";
import { VERIFICATION_LIFE_S } from "../../sessions/tokens.ts";

export const verificationToken = implement(
  "iam.verificationToken",
  async ({ deps: { secrets }, params, store, now }) => {
    const user = await findUser(store.db, params.userId);
    if (!user) throw new NotFoundError("The user");
    const { tokens } = await secrets();
    return {
      alreadyVerified: user.emailVerifiedAt !== null,
      token: await tokens.verification(
        user._id,
        user.email,
        user.registrationId ?? "",
        now,
      ),
      email: user.email,
      expiresAt: later(now, VERIFICATION_LIFE_S * 1000).toISOString(),
    };
  },
);
