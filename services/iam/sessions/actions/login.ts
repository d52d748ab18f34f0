import { implement } from "#shared/domain/implement";
import { canonicalEmail } from "#shared/formats/email";
import { EmailNotVerifiedError, WrongCredentialsError } from "../../errors.ts";
import { hashPassword, matchPassword } from "../../passwords/hash.ts";
import { findUserByEmail, renewHash } from "../../repository.ts";
import { passSecondFactor } from "../../second-factor/codes.ts";
import { guess, loginLimits } from "../attempt-limits.ts";
import { openSession } from "../open-session.ts";

export const login = implement("iam.login", async (context) => {
  const { deps, params, store, now, clientIp } = context;
  const email = canonicalEmail(params.email);
  const user = await findUserByEmail(store.db, email);
  // Does the same work whether the account exists or not.
  let isOutdated = false;
  const isRight = async () => {
    const match = await matchPassword(user?.passwordHash, params.password);
    isOutdated = match === "outdated";
    return match !== "wrong";
  };
  if (!(await guess(store.db, loginLimits(email, clientIp), now, isRight)) || !user)
    throw new WrongCredentialsError();
  if (!user.emailVerifiedAt) throw new EmailNotVerifiedError();
  if (isOutdated) await renewHash(store.db, user, await hashPassword(params.password));
  const { sealer } = await deps.secrets();
  await passSecondFactor({ db: store.db, sealer, now, ip: clientIp }, user, params.code);
  return openSession(context, user, params.device);
});
