/**
 * Defines who may do what. Rights are never stored, but are calculated from a person's current roles, residencies and
 * open marketplace jobs. Routes, queries, the search, streams and notifications all use these pure functions.
 */
export type Role = "admin" | "observer" | "manager" | "staff" | "resident" | "provider";

export interface RoleGrant {
  role: Role;
  /** The building for which the role is granted, or null if the role applies to the whole platform. */
  buildingId: string | null;
}

export interface Membership {
  buildingId: string;
  unitId: string;
  relation: string;
}

/** The current roles and residencies of a person, from which their rights are calculated. */
export interface AccessProfile {
  roles: readonly RoleGrant[];
  /** The person's verified residencies, which say in which buildings they live. */
  memberships: readonly Pick<Membership, "buildingId">[];
}

interface Caller extends AccessProfile {
  userId: string;
  keyId?: string;
}

/** Maps each right in a building to the roles that have it. Administrators have every right, so they are not listed. */
export const RIGHTS = {
  /** The right to see the building's name, address and common areas, and to exchange messages with its staff. */
  visit: ["provider", "resident", "staff", "manager"],
  /** The right to use what neighbours share: posts, names, documents, bookable rooms and marketplace services. */
  community: ["resident", "staff", "manager"],
  /** The right to work at the building's service desk, which includes access to all of its tickets and bookings. */
  desk: ["staff", "manager"],
  /** The right to manage the building's people, money and orders. */
  manage: ["manager"],
} as const satisfies Record<string, readonly Role[]>;

export type Right = keyof typeof RIGHTS;

/** Returns whether the request was made with an API key instead of a login. */
export const isKey = (actor: Pick<Caller, "keyId">): boolean => actor.keyId !== undefined;

/**
 * Returns whether the caller is the user with this id, and may therefore access that user's own data. It always returns
 * false for a request with an API key, because a key doesn't get the personal rights of the user who created it.
 */
export const isPerson = (actor: Caller, userId: string | null | undefined): boolean =>
  !isKey(actor) && actor.userId === userId;

export const isAdmin = ({ roles }: Pick<AccessProfile, "roles">): boolean =>
  roles.some((grant) => grant.role === "admin");

/**
 * Returns whether the person has one of the roles, either in this building or for the whole platform. It always returns
 * true for administrators.
 */
export const hasRole = (
  person: Pick<AccessProfile, "roles">,
  buildingId: string,
  roles: readonly Role[],
): boolean =>
  isAdmin(person) ||
  person.roles.some(
    (grant) =>
      roles.includes(grant.role) &&
      (grant.buildingId === null || grant.buildingId === buildingId),
  );

export const isResidentOf = (
  { memberships }: AccessProfile,
  buildingId: string,
): boolean => memberships.some((membership) => membership.buildingId === buildingId);

/** Returns whether the person has the right in this building, through a role or because they live there. */
export function can(person: AccessProfile, right: Right, buildingId: string): boolean {
  const roles: readonly Role[] = RIGHTS[right];
  return (
    hasRole(person, buildingId, roles) ||
    (roles.includes("resident") && isResidentOf(person, buildingId))
  );
}

/**
 * Returns the ids of the buildings in which a role or a residency gives the person this right. Platform-wide roles,
 * such as `admin`, add no buildings to the list.
 */
export function listBuildings(person: AccessProfile, right: Right): string[] {
  const roles: readonly Role[] = RIGHTS[right];
  const grants = [
    ...(roles.includes("resident") ? person.memberships : []),
    ...person.roles.filter(({ role }) => roles.includes(role)),
  ];
  return [...new Set(grants.flatMap(({ buildingId }) => buildingId ?? []))];
}

/**
 * Returns whether `person` may look up `otherPerson` in a building and see their name. Residents and staff can find
 * everybody who has access to the building. A tradesperson can find only the staff and managers.
 */
export const canLookUp = (
  person: AccessProfile,
  otherPerson: AccessProfile,
  buildingId: string,
): boolean =>
  can(person, "community", buildingId)
    ? can(otherPerson, "visit", buildingId)
    : can(person, "visit", buildingId) && can(otherPerson, "desk", buildingId);

export const canLookUpInAnyBuilding = (
  person: AccessProfile,
  otherPerson: AccessProfile,
): boolean =>
  listBuildings(otherPerson, "visit").some((id) => canLookUp(person, otherPerson, id));

/**
 * Returns whether the caller is the tradesperson who was hired for this marketplace job, and may therefore see the data
 * that the work needs. This access ends when the job is closed, or when the tradesperson loses access to the building.
 */
export const worksOnJob = (
  actor: Caller,
  buildingId: string,
  job: { contractorId: string | null; isOpen?: boolean } | null | undefined,
): boolean =>
  job?.isOpen === true &&
  isPerson(actor, job.contractorId) &&
  can(actor, "visit", buildingId);

/** A quote or a job in the marketplace, reduced to the fields that decide who may act as its customer. */
export interface Order {
  buildingId: string;
  /** The id of the user who placed the order. */
  customerId: string | null;
  forBuilding?: boolean;
  /** Whether a caretaker placed the order on behalf of the building, for a ticket. */
  byCaretaker?: boolean;
}

/**
 * Returns whether the caller may act as the customer of a marketplace order. For a private order, only the user who
 * placed it may do so. For an order on behalf of a building, the building's managers may. A caretaker who placed the
 * building's order may too, as long as they are on the staff.
 */
export function actsForCustomer(actor: Caller, order: Order): boolean {
  const placedOrder = isPerson(actor, order.customerId);
  if (!order.forBuilding) return placedOrder;
  return can(
    actor,
    placedOrder && order.byCaretaker ? "desk" : "manage",
    order.buildingId,
  );
}

/**
 * Returns the MongoDB filters, to be combined with `$or`, that match the orders whose customer the caller may act as.
 * They express the rule of `actsForCustomer` as a query.
 */
export function buildCustomerFilters(actor: Caller): object[] {
  const customerId = actor.userId;
  const ownOrders = { customerId, forBuilding: { $ne: true } };
  if (isAdmin(actor)) return [ownOrders, { forBuilding: true }];
  const buildingOrders = (right: Right) => ({
    forBuilding: true,
    buildingId: { $in: listBuildings(actor, right) },
  });
  if (listBuildings(actor, "desk").length === 0) return [ownOrders];
  return [
    ownOrders,
    buildingOrders("manage"),
    { ...buildingOrders("desk"), customerId, byCaretaker: true },
  ];
}
