/** The person or program making a request. The gateway sets it; all calls pass it on in `ctx.meta.actor`. */
import {
  can,
  type Facts,
  hasRole,
  isAdmin,
  isKey,
  listBuildings,
  type Membership,
  RIGHTS,
  type Right,
  type RoleGrant,
} from "./access/rights.ts";

export type { Membership, Role, RoleGrant } from "./access/rights.ts";
export { hasRole, isAdmin, isKey, isPerson, isResidentOf } from "./access/rights.ts";

export interface Actor {
  userId: string;
  sessionId: string;
  roles: RoleGrant[];
  /** Verified residencies. */
  memberships: Membership[];
  /** Language tag for texts. */
  locale?: string;
  /** Set for an API key. `userId` then names who answers for its changes, and gives no rights. */
  keyId?: string;
}

export const isStaffOf = (actor: Actor, buildingId: string): boolean =>
  can(actor, "desk", buildingId);
export const isManagerOf = (actor: Pick<Facts, "roles">, buildingId: string): boolean =>
  hasRole(actor, buildingId, RIGHTS.manage);

/** Lives there, or is one of its staff. A tradesperson is neither. */
export const belongsTo = (actor: Actor, buildingId: string): boolean =>
  can(actor, "community", buildingId);

/** Buildings in which the caller has the right. Administrators have it in all. */
export const buildingsOf = (
  actor: Actor,
  right: Right = "community",
): string[] | "all" => (isAdmin(actor) ? "all" : listBuildings(actor, right));

/** Buildings in which the caller is staff or manager. */
export const staffBuildingsOf = (actor: Actor): string[] => listBuildings(actor, "desk");

/**
 * A filter for documents that belong to the caller (by the field `owner`) or to buildings in which the caller is staff.
 */
export function visibleTo(actor: Actor, owner: string): object {
  if (isAdmin(actor)) return {};
  const own = { [owner]: actor.userId };
  const staffOf = staffBuildingsOf(actor);
  const atWork = { buildingId: { $in: staffOf } };
  if (isKey(actor)) return atWork;
  return staffOf.length === 0 ? own : { $or: [own, atWork] };
}
