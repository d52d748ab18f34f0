import { checkWithLimits } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import { canonicalEmail } from "#shared/formats/email";
import { WrongCredentialsError } from "../../errors.ts";
import { hashPassword, matchPassword } from "../../passwords/hash.ts";
import { findUserByEmail, renewHash } from "../../repository.ts";
import { checkSecondFactor } from "../../second-factor/codes.ts";
import { loginLimits } from "../limits.ts";
import { openSession } from "../open-session.ts";

export const login = implement("iam.login", async (context) => {
  const { deps, params, store, now, clientIp } = context;
  const email = canonicalEmail(params.email);
  const user = await findUserByEmail(store.db, email);
  if (user) context.logAccount(user._id);
  // The password is checked even if the account does not exist or is unverified, so that neither the response nor its
  // time reveals which addresses have an account.
  const storedHash = user?.emailVerifiedAt ? user.passwordHash : undefined;
  let isOutdated = false;
  const isCorrect = async () => {
    const match = await matchPassword(storedHash, params.password);
    isOutdated = match === "outdated";
    return match !== "wrong";
  };
  if (
    !(await checkWithLimits(store.db, loginLimits(email, clientIp), now, isCorrect)) ||
    !user
  )
    throw new WrongCredentialsError();
  if (isOutdated) await renewHash(store.db, user, await hashPassword(params.password));
  const { sealer } = await deps.loadSecrets();
  await checkSecondFactor({ db: store.db, sealer, now, ip: clientIp }, user, params.code);
  const isPasswordOnly = !user.secondFactor?.confirmedAt;
  return openSession(context, user, { device: params.device, isPasswordOnly });
});
