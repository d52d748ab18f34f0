/**
 * Defines the actor, which is the user or application that makes a request. The gateway sets the actor, and the calls
 * made for that request pass it on in `ctx.meta.actor`.
 */
import {
  type AccessProfile,
  can,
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
  /** The user's verified residencies, which say in which buildings and units they live. */
  memberships: Membership[];
  /** The user's language, as a tag such as `de-AT`. */
  locale?: string;
  /**
   * The id of the API key, if the request was made with a key. `userId` then only names the user who is accountable for
   * the key's changes, and gives the request none of that user's rights.
   */
  keyId?: string;
  /** Whether the user has given their password or passkey in the last five minutes. It is set only for a session. */
  isConfirmed?: boolean;
}

export const isStaffOf = (actor: Actor, buildingId: string): boolean =>
  can(actor, "desk", buildingId);
export const isManagerOf = (
  actor: Pick<AccessProfile, "roles">,
  buildingId: string,
): boolean => hasRole(actor, buildingId, RIGHTS.manage);

/**
 * Returns whether the caller lives in the building, or is one of its staff or managers. Administrators count too, but
 * tradespeople don't.
 */
export const belongsTo = (actor: Actor, buildingId: string): boolean =>
  can(actor, "community", buildingId);

/** Returns the ids of the buildings in which the caller has the right, or "all" for an administrator. */
export const buildingsOf = (
  actor: Actor,
  right: Right = "community",
): string[] | "all" => (isAdmin(actor) ? "all" : listBuildings(actor, right));

/** Returns the ids of the buildings in which the caller is a member of staff or a manager. */
export const staffBuildingsOf = (actor: Actor): string[] => listBuildings(actor, "desk");

/**
 * Returns a MongoDB filter for the documents that the caller may see: their own documents, and all documents of the
 * buildings in which they are staff. Administrators see everything. An API key has no documents of its own.
 * @param ownerField the field that holds the id of a document's owner
 */
export function visibleTo(actor: Actor, ownerField: string): object {
  if (isAdmin(actor)) return {};
  const ownerFilter = { [ownerField]: actor.userId };
  const staffBuildingIds = staffBuildingsOf(actor);
  const staffFilter = { buildingId: { $in: staffBuildingIds } };
  if (isKey(actor)) return staffFilter;
  return staffBuildingIds.length === 0
    ? ownerFilter
    : { $or: [ownerFilter, staffFilter] };
}
