/**
 * Checks whether the caller has a role that may call an action at all. The gateway runs this check, and the called
 * service repeats it if it runs in another process.
 */

import { ForbiddenError, UnauthenticatedError } from "#backbone/basics";
import { type Actor, isAdmin, type Role } from "#shared/actor";
import type { Access } from "#shared/contract";

/**
 * Checks that the caller (`actor`) satisfies the access level that an action declares.
 * @throws UnauthenticatedError if the action requires a login and there is no actor
 * @throws ForbiddenError if the actor has none of the required roles
 */
export function checkAccess(access: Access, actor: Actor | undefined): void {
  if (access === "public" || access === "internal") return;
  if (!actor)
    throw new UnauthenticatedError("This requires an access token. Log in first.");
  if (!isAllowed(access, actor))
    throw new ForbiddenError("Your role does not allow this.");
}

/** The roles that satisfy each access level. Administrators satisfy every level, so they are not listed. */
const ROLES_BY_ACCESS: Readonly<Partial<Record<Access, readonly Role[]>>> = {
  staff: ["staff", "manager"],
  manager: ["manager"],
  observer: ["observer"],
};

function isAllowed(access: Access, actor: Actor): boolean {
  if (access === "user" || isAdmin(actor)) return true;
  return actor.roles.some(({ role }) => ROLES_BY_ACCESS[access]?.includes(role));
}
