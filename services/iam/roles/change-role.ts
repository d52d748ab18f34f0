/** Writes a change of a person's roles, and tells their sessions and the other services. */

import type { Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { publishRoleChanged } from "../events.ts";
import { endInvitations } from "../invitations/staff-invitations.ts";
import { type RoleChange, sameGrant, type UserDoc } from "../model.ts";
import { changeUser, endSessions, users } from "../repository.ts";

/**
 * For a deputy's time. Everything else calls `appoint` or `dismiss`.
 * @returns undefined if the user no longer exists, or nothing changes
 */
export async function changeRole(
  tx: Tx<"iam">,
  { sessionChanged }: IamDeps,
  userId: string,
  change: RoleChange,
): Promise<UserDoc | undefined> {
  const { grant, to, endsSessions = to === "revoked" } = change;
  const user = await users(tx).findOne({ _id: userId });
  if (!user) return undefined;
  const others = user.roles.filter((role) => !sameGrant(role, grant));
  const holds = others.length < user.roles.length;
  if (holds === (to === "granted") && !change.endsSessions) return undefined;
  const changed = await changeUser(tx, userId, ({ sessionVersion }) => ({
    roles: to === "granted" ? [...others, grant] : others,
    sessionVersion: sessionVersion + (endsSessions ? 1 : 0),
  }));
  if (endsSessions) await endSessions(tx, userId);
  if (to === "revoked") await endInvitations(tx, changed);
  publishRoleChanged(tx, changed, change);
  tx.afterCommit(() => sessionChanged(userId));
  return changed;
}
