/** The general permission for an action. It is checked once per process, by the gateway or by the called service. */

import { ForbiddenError, UnauthenticatedError } from "#backbone/basics";
import { type Actor, isAdmin, type Role } from "#shared/actor";
import type { Access } from "#shared/contract";

/** @throws UnauthenticatedError (no actor), ForbiddenError (not allowed) */
export function checkAccess(access: Access, actor: Actor | undefined): void {
  if (access === "public" || access === "internal") return;
  if (!actor)
    throw new UnauthenticatedError("This requires an access token. Log in first.");
  if (!allowed(access, actor)) throw new ForbiddenError("Your role does not allow this.");
}

/** Roles that may call an action, in addition to administrators. */
const ROLES: Readonly<Partial<Record<Access, readonly Role[]>>> = {
  staff: ["staff", "manager"],
  manager: ["manager"],
  observer: ["observer"],
};

function allowed(access: Access, actor: Actor): boolean {
  if (access === "user" || isAdmin(actor)) return true;
  return actor.roles.some(({ role }) => ROLES[access]?.includes(role));
}
