/** Grants and revokes roles on behalf of buildings, managers and accepted invitations. */

import type { Tx } from "#backbone";
import type { RoleGrant } from "#shared/actor";
import { publishRoleChanged } from "../facts.ts";
import { endInvitations } from "../invitations/staff-invitations.ts";
import { sameGrant, type UserDoc } from "../model.ts";
import { changeUser, endSessions } from "../repository.ts";

export interface RoleChange {
  grant: RoleGrant;
  to: "granted" | "revoked";
  actorId: string;
  /** When a deputy's role ends. */
  until?: Date;
}

/** @returns false if the user no longer exists, or nothing changes */
export async function changeRole(
  tx: Tx<"iam">,
  userId: string,
  { grant, to, actorId, until }: RoleChange,
): Promise<boolean> {
  const user = await tx.collection<UserDoc>("users").findOne({ _id: userId });
  const holds = user?.roles.some((role) => sameGrant(role, grant)) ?? false;
  if (!user || holds === (to === "granted")) return false;
  const changed = await changeUser(tx, userId, ({ roles, sessionVersion }) =>
    to === "granted"
      ? { roles: [...roles, grant] }
      : {
          roles: roles.filter((role) => !sameGrant(role, grant)),
          sessionVersion: sessionVersion + 1,
        },
  );
  // Existing tokens remain valid after a grant. After a revocation, the user must log in again.
  if (to === "revoked") {
    await endSessions(tx, userId);
    await endInvitations(tx, changed);
  }
  publishRoleChanged(tx, changed, grant, to, actorId, until);
  return true;
}
