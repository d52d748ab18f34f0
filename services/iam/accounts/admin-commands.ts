/** What `residents admin` does. Whoever can run it has the database, so nothing is proven by e-mail. */
import type { Tx } from "#backbone";
import {
  publishEmailVerified,
  publishRoleChanged,
  publishSecondFactor,
} from "../events.ts";
import { isAdminGrant, roleGrant, withPassword } from "../model.ts";
import { passkeys } from "../passkeys/passkeys.ts";
import { changeUser, endSessions, users } from "../repository.ts";
import { forgetTries } from "../sessions/attempt-limits.ts";
import { ADMIN_PROFILE } from "./first-admin.ts";
import { registerInvited } from "./registration.ts";

export interface Login {
  email: string;
  passwordHash: string;
}

/** A verified account keeps its password. An unverified one may be a stranger's, so it is replaced. */
export async function makeAdmin(
  tx: Tx<"iam">,
  login: Login,
  actorId: string,
): Promise<"created" | "promoted" | "unchanged"> {
  const known = await users(tx).findOne({ email: login.email });
  if (known?.roles.some(isAdminGrant)) return "unchanged";
  const userId = await registerInvited(tx, { ...ADMIN_PROFILE, ...login });
  const grant = roleGrant("admin", undefined);
  const changed = await changeUser(tx, userId, ({ roles, sessionVersion }) => ({
    roles: [...roles, grant],
    sessionVersion: sessionVersion + 1,
  }));
  await endSessions(tx, userId);
  publishRoleChanged(tx, changed, { grant, to: "granted", actorId: actorId });
  if (known?.emailVerifiedAt) return "promoted";
  if (known) await resetLogin(tx, login);
  return "created";
}

/** Afterwards the new password is the only way into the account. Its roles stay as they are. */
export async function resetLogin(
  tx: Tx<"iam">,
  { email, passwordHash }: Login,
): Promise<"reset" | "unknown"> {
  const known = await users(tx).findOne({ email });
  if (!known) return "unknown";
  const changed = await changeUser(tx, known._id, (user) => ({
    ...withPassword(user, passwordHash),
    emailVerifiedAt: user.emailVerifiedAt ?? tx.now,
    secondFactor: null,
    secondFactorBegun: null,
  }));
  await passkeys(tx).deleteMany({ userId: known._id });
  await endSessions(tx, known._id);
  await forgetTries(tx, email);
  if (!known.emailVerifiedAt) publishEmailVerified(tx, changed);
  if (known.secondFactor) publishSecondFactor(tx, changed, "reset");
  return "reset";
}
