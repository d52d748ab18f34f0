/**
 * Implements the command line's `residents admin` commands. They need no confirmation by e-mail, because whoever runs
 * them already has access to the database.
 */
import type { Tx } from "#backbone";
import {
  publishEmailVerified,
  publishRoleChanged,
  publishSecondFactor,
} from "../events.ts";
import { buildRoleGrant, isAdminGrant, withPassword } from "../model.ts";
import { hasPassword } from "../passwords/hash.ts";
import { users } from "../repository.ts";
import { endAccess } from "../sessions/end-access.ts";
import { ADMIN_PROFILE } from "./first-admin.ts";
import { registerVerifiedUser } from "./registration.ts";

export interface Credentials {
  email: string;
  passwordHash: string;
}

/**
 * Makes the account with this address an administrator, and creates the account if necessary. A verified account keeps
 * its password. An unverified account gets the new password, because a stranger may have registered it.
 */
export async function makeAdmin(
  tx: Tx<"iam">,
  credentials: Credentials,
  actorId: string,
): Promise<"created" | "promoted" | "unchanged"> {
  const existingUser = await users(tx).findOne({ email: credentials.email });
  if (existingUser?.roles.some(isAdminGrant)) return "unchanged";
  const userId = await registerVerifiedUser(tx, { ...ADMIN_PROFILE, ...credentials });
  const grant = buildRoleGrant("admin", undefined);
  const updatedUser = await endAccess(tx, userId, "role_changed", ({ roles }) => ({
    roles: [...roles, grant],
  }));
  publishRoleChanged(tx, updatedUser, { grant, to: "granted", actorId });
  return existingUser?.emailVerifiedAt ? "promoted" : "created";
}

/**
 * Sets a new password, and removes the account's second factor, passkeys and sessions. The new password is then the
 * only way to log in. The account keeps its roles.
 */
export async function resetLogin(
  tx: Tx<"iam">,
  { email, passwordHash }: Credentials,
): Promise<"reset" | "unknown"> {
  const existingUser = await users(tx).findOne({ email });
  if (!existingUser) return "unknown";
  const cause = hasPassword(existingUser) ? "operator_reset" : "first_password";
  const updatedUser = await endAccess(tx, existingUser._id, cause, (user) => ({
    ...withPassword(passwordHash),
    emailVerifiedAt: user.emailVerifiedAt ?? tx.now,
    secondFactor: null,
  }));
  if (!existingUser.emailVerifiedAt) publishEmailVerified(tx, updatedUser);
  if (existingUser.secondFactor) publishSecondFactor(tx, updatedUser, "reset");
  return "reset";
}
