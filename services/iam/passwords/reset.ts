/** The tokens for a password reset, and the background job that causes the e-mail with such a token. */
import { type JobKind, untilDone } from "#backbone";
import { publishPasswordReset } from "../events.ts";
import type { UserDoc } from "../model.ts";
import { findUserByEmail } from "../repository.ts";
import type { ResetClaims } from "../sessions/tokens.ts";
import { computeFingerprint } from "./hash.ts";

/** Returns the claims that a reset token must have to be valid for the account as it is now. */
export const toResetClaims = ({
  _id,
  passwordHash,
  linkVersion = 0,
}: UserDoc): ResetClaims => ({
  userId: _id,
  passwordFingerprint: computeFingerprint(passwordHash),
  linkVersion,
});

export const RESET_JOB = "reset";

export const resetJob: JobKind<"iam", { email: string }> = {
  kind: RESET_JOB,
  whilePaused: "Nobody can reset a forgotten password.",
  async run({ data }, { store }) {
    const user = await findUserByEmail(store.db, data.email);
    if (!user) return async () => {};
    return async (tx) => publishPasswordReset(tx, user._id);
  },
  ...untilDone,
};
