/** Protects sensitive changes from stolen sessions by asking for the password, and the second factor if there is one. */

import type { ActionName } from "#shared/contract";
import type { ActionContext } from "#shared/domain/implement";
import { SessionEndedError, WrongPasswordError } from "../errors.ts";
import type { UserDoc } from "../model.ts";
import { passwordMatches } from "../passwords/hash.ts";
import { findUser } from "../repository.ts";
import { passSecondFactor } from "../second-factor/codes.ts";
import { guess, loginLimits } from "./attempt-limits.ts";

type Context = Pick<
  ActionContext<Extract<ActionName, `iam.${string}`>>,
  "actor" | "store" | "now" | "clientIp" | "deps"
>;

/** @throws SessionEndedError, WrongPasswordError, TooManyTriesError, and the errors of `passSecondFactor` */
export async function prove(
  { actor, store: { db }, now, clientIp: ip, deps: { secrets } }: Context,
  { currentPassword, code }: { currentPassword: string; code?: string },
): Promise<UserDoc> {
  const user = await findUser(db, actor.userId);
  if (!user) throw new SessionEndedError();
  const isRight = () => passwordMatches(user.passwordHash, currentPassword);
  if (!(await guess(db, loginLimits(user.email, ip), now, isRight)))
    throw new WrongPasswordError();
  const { sealer } = await secrets();
  await passSecondFactor({ db, sealer, now, ip }, user, code);
  return user;
}
