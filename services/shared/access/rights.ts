/**
 * Who may do what. A right is never stored: it follows from somebody's present roles and residencies, and from the jobs
 * that are open. Routes, queries, the search, streams and notifications all ask here. Pure.
 */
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

/** What is true of a person now. */
export interface Facts {
  roles: readonly RoleGrant[];
  /** Verified residencies. */
  memberships: readonly Pick<Membership, "buildingId">[];
}

interface Caller extends Facts {
  userId: string;
  keyId?: string;
}

/** The rights in a building, and who has them besides administrators. */
export const RIGHTS = {
  /** Its name, address and common areas, and messages with its staff. */
  visit: ["provider", "resident", "staff", "manager"],
  /** What neighbours share: posts, names, documents, rooms and services. */
  community: ["resident", "staff", "manager"],
  /** All its tickets and bookings. */
  desk: ["staff", "manager"],
  /** Its people, money and orders. */
  manage: ["manager"],
} as const satisfies Record<string, readonly Role[]>;

export type Right = keyof typeof RIGHTS;

export const isKey = (actor: Pick<Caller, "keyId">): boolean => actor.keyId !== undefined;

/** Whether the caller is this person, and has their rights to what is their own. Never true for an API key. */
export const isPerson = (actor: Caller, userId: string | null | undefined): boolean =>
  !isKey(actor) && actor.userId === userId;

export const isAdmin = ({ roles }: Pick<Facts, "roles">): boolean =>
  roles.some((grant) => grant.role === "admin");

/** Has one of the roles in this building, or for the whole platform. Always true for administrators. */
export const hasRole = (
  facts: Pick<Facts, "roles">,
  buildingId: string,
  roles: readonly Role[],
): boolean =>
  isAdmin(facts) ||
  facts.roles.some(
    (grant) =>
      roles.includes(grant.role) &&
      (grant.buildingId === null || grant.buildingId === buildingId),
  );

export const isResidentOf = ({ memberships }: Facts, buildingId: string): boolean =>
  memberships.some((membership) => membership.buildingId === buildingId);

export function can(facts: Facts, right: Right, buildingId: string): boolean {
  const roles: readonly Role[] = RIGHTS[right];
  return (
    hasRole(facts, buildingId, roles) ||
    (roles.includes("resident") && isResidentOf(facts, buildingId))
  );
}

/** The buildings in which a role or a residency gives the right. Being an administrator adds none. */
export function listBuildings(facts: Facts, right: Right): string[] {
  const roles: readonly Role[] = RIGHTS[right];
  const reasons = [
    ...(roles.includes("resident") ? facts.memberships : []),
    ...facts.roles.filter(({ role }) => roles.includes(role)),
  ];
  return [...new Set(reasons.flatMap(({ buildingId }) => buildingId ?? []))];
}

/** Whether somebody may find another person in a building, and see their name. A tradesperson finds only its staff. */
export const canFind = (facts: Facts, other: Facts, buildingId: string): boolean =>
  can(facts, "community", buildingId)
    ? can(other, "visit", buildingId)
    : can(facts, "visit", buildingId) && can(other, "desk", buildingId);

export const canFindAnywhere = (facts: Facts, other: Facts): boolean =>
  listBuildings(other, "visit").some((id) => canFind(facts, other, id));

/** A tradesperson has what a job needs while it is open, and while they work for the building. */
export const worksOnJob = (
  actor: Caller,
  buildingId: string,
  job: { contractorId: string | null; isOpen?: boolean } | null | undefined,
): boolean =>
  job?.isOpen === true &&
  isPerson(actor, job.contractorId) &&
  can(actor, "visit", buildingId);

/** A quote or a job. */
export interface Order {
  buildingId: string;
  /** Who has placed it. */
  customerId: string | null;
  forBuilding?: boolean;
  /** They have placed it as a caretaker, for a ticket. */
  byCaretaker?: boolean;
}

/** A building's managers act for it, and so does the caretaker who has placed the order, while they are one. */
export function actsForCustomer(actor: Caller, order: Order): boolean {
  const hasPlaced = isPerson(actor, order.customerId);
  if (!order.forBuilding) return hasPlaced;
  return can(actor, hasPlaced && order.byCaretaker ? "desk" : "manage", order.buildingId);
}

/** The same rule, as alternatives of a query. */
export function customerFilters(actor: Caller): object[] {
  const customerId = actor.userId;
  const own = { customerId, forBuilding: { $ne: true } };
  if (isAdmin(actor)) return [own, { forBuilding: true }];
  const among = (right: Right) => ({
    forBuilding: true,
    buildingId: { $in: listBuildings(actor, right) },
  });
  if (listBuildings(actor, "desk").length === 0) return [own];
  return [own, among("manage"), { ...among("desk"), customerId, byCaretaker: true }];
}
