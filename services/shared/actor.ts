/** The person or program making a request. The gateway sets it; all calls pass it on in `ctx.meta.actor`. */
export type Role = "admin" | "observer" | "manager" | "staff" | "resident" | "provider";

export interface RoleGrant {
  role: Role;
  /** null: the whole platform. */
  buildingId: string | null;
}

export interface Membership {
  buildingId: string;
  unitId: string;
  relation: string;
}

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

export const isKey = (actor: Actor): boolean => actor.keyId !== undefined;

/** Whether the caller is this person, and has their rights to what is their own. Never true for an API key. */
export const isPerson = (actor: Actor, userId: string | null | undefined): boolean =>
  !isKey(actor) && actor.userId === userId;

export const isAdmin = (actor: Pick<Actor, "roles">): boolean =>
  actor.roles.some((grant) => grant.role === "admin");

/** Has one of the roles in this building, or for the whole platform. Always true for administrators. */
export const hasRole = (
  actor: Pick<Actor, "roles">,
  buildingId: string,
  roles: readonly Role[],
): boolean =>
  isAdmin(actor) ||
  actor.roles.some(
    (grant) =>
      roles.includes(grant.role) &&
      (grant.buildingId === null || grant.buildingId === buildingId),
  );

export const isStaffOf = (actor: Actor, buildingId: string): boolean =>
  hasRole(actor, buildingId, ["manager", "staff"]);
export const isManagerOf = (actor: Pick<Actor, "roles">, buildingId: string): boolean =>
  hasRole(actor, buildingId, ["manager"]);
export const isResidentOf = (actor: Actor, buildingId: string): boolean =>
  actor.memberships.some((membership) => membership.buildingId === buildingId);

/** Lives or works there. */
export const belongsTo = (actor: Actor, buildingId: string): boolean =>
  isResidentOf(actor, buildingId) ||
  hasRole(actor, buildingId, ["manager", "staff", "provider"]);

/** Buildings in which the caller lives or works. Administrators have access to all. */
export function buildingsOf(actor: Actor): string[] | "all" {
  if (isAdmin(actor)) return "all";
  const ids = [...actor.memberships, ...actor.roles].flatMap(
    ({ buildingId }) => buildingId ?? [],
  );
  return [...new Set(ids)];
}

/** Buildings in which the caller is staff or manager. */
export const staffBuildingsOf = (actor: Actor): string[] =>
  actor.roles.flatMap(({ role, buildingId }) =>
    role === "manager" || role === "staff" ? (buildingId ?? []) : [],
  );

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
