/** Asks for the password again before a sensitive change, so that a stolen session is not enough to make the change. */

import { checkWithLimits } from "#shared/access/attempt-limits";
import type { ActionName } from "#shared/contract";
import type { ActionContext } from "#shared/domain/implement";
import { SessionEndedError, WrongPasswordError } from "../errors.ts";
import type { UserDoc } from "../model.ts";
import { passwordMatches } from "../passwords/hash.ts";
import { findUser } from "../repository.ts";
import { checkSecondFactor } from "../second-factor/codes.ts";
import { loginLimits } from "./limits.ts";

type Context = Pick<
  ActionContext<Extract<ActionName, `iam.${string}`>>,
  "actor" | "store" | "now" | "clientIp" | "deps"
>;

/**
 * Checks the caller's password, and their second factor if they have one. Returns the caller's account.
 * @throws SessionEndedError, WrongPasswordError, SecondFactorNeededError, SecondFactorWrongError, TooManyTriesError
 */
export async function reauthenticate(
  { actor, store: { db }, now, clientIp: ip, deps: { loadSecrets } }: Context,
  { currentPassword, code }: { currentPassword: string; code?: string },
): Promise<UserDoc> {
  const user = await findUser(db, actor.userId);
  if (!user) throw new SessionEndedError();
  const isCorrect = () => passwordMatches(user.passwordHash, currentPassword);
  if (!(await checkWithLimits(db, loginLimits(user.email, ip), now, isCorrect)))
    throw new WrongPasswordError();
  const { sealer } = await loadSecrets();
  await checkSecondFactor({ db, sealer, now, ip }, user, code);
  return user;
}
