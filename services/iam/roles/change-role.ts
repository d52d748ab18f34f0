/** Saves a change of a user's roles, publishes it, and clears the user's cached permissions. */

import type { Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { publishRoleChanged } from "../events.ts";
import { endUnauthorizedInvitations } from "../invitations/staff-invitations.ts";
import { isSameGrant, type RoleChange, type UserDoc } from "../model.ts";
import { changeUser, users } from "../repository.ts";
import { endAccess } from "../sessions/end-access.ts";

/**
 * Grants or revokes one role. Only the code for deputies calls this function directly. Other code calls `appoint` or
 * `dismiss`, which also update the deputies and invitations that depend on the role.
 * @returns the updated user, or undefined if nothing changed or the account does not exist
 */
export async function changeRole(
  tx: Tx<"iam">,
  { invalidateActorCache }: IamDeps,
  userId: string,
  change: RoleChange,
): Promise<UserDoc | undefined> {
  const { grant, to, endsSessions = to === "revoked" } = change;
  const user = await users(tx).findOne({ _id: userId });
  if (!user) return undefined;
  const otherRoles = user.roles.filter((role) => !isSameGrant(role, grant));
  const hasRole = otherRoles.length < user.roles.length;
  if (hasRole === (to === "granted") && !change.endsSessions) return undefined;
  const roles = to === "granted" ? [...otherRoles, grant] : otherRoles;
  const updatedUser = endsSessions
    ? await endAccess(tx, userId, "role_changed", () => ({ roles }))
    : await changeUser(tx, userId, () => ({ roles }));
  if (to === "revoked") await endUnauthorizedInvitations(tx, updatedUser);
  publishRoleChanged(tx, updatedUser, change);
  tx.afterCommit(() => invalidateActorCache(userId));
  return updatedUser;
}
