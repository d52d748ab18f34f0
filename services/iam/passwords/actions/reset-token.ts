import { later, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findUser } from "../../repository.ts";
import { RESET_TTL_S } from "../../sessions/tokens.ts";
import { hasPassword } from "../hash.ts";
import { toResetClaims } from "../reset.ts";

export const resetToken = implement(
  "iam.resetToken",
  async ({ deps: { loadSecrets }, params, store, now }) => {
    const user = await findUser(store.db, params.userId);
    if (!user) throw new NotFoundError("The user");
    const { tokens } = await loadSecrets();
    return {
      token: await tokens.signReset(
        toResetClaims(user),
        now,
        !hasPassword(user),
        user.email,
      ),
      email: user.email,
      expiresAt: later(now, RESET_TTL_S * 1000).toISOString(),
    };
  },
);
