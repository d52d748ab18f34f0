/**
 * The directory: this service's copy of each building's residents and staff. It is built from the events of the
 * residency and iam services. Events can arrive in any order, so the highest version of a document wins.
 */

import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { matching, readTogether } from "#backbone/support";
import { RIGHTS } from "#shared/access/rights";
import {
  type DbOrTx,
  type DeclaredCollection,
  declareCollection,
} from "#shared/mongo/collection";

export interface BuildingDoc {
  _id: string;
  managerId: string;
  name?: string;
  address?: string;
  timeZone?: string;
  /** The building's version in the latest event. */
  version: number;
}
export interface ResidentDoc {
  /** The id of the residency. */
  _id: string;
  userId: string;
  buildingId: string;
  unitId: string;
  verified: boolean;
  /**
   * True while the person's claim to live in the unit awaits verification. Such a person is already notified of
   * emergencies.
   */
  pending?: boolean;
  /** When the residency was verified, if that is known. */
  since?: Date;
  version: number;
}
export interface RoleDoc {
  /** The id has the form `{userId}/{buildingId}/{role}`. */
  _id: string;
  userId: string;
  buildingId: string;
  role: string;
  /** True while the user holds the role, and false after it has been revoked. */
  held: boolean;
  version: number;
}
export type Audience = {
  type: "building" | "unit" | "role";
  unitIds: string[];
  roles: string[];
};

export const BUILDINGS = "buildings";
export const ROLES = "roles";
const MANAGER = "manager";
export const buildings = declareCollection<BuildingDoc>(BUILDINGS);
export const roles = declareCollection<RoleDoc>(ROLES);
export const residents = declareCollection<ResidentDoc>("residents");

export async function ensureDirectoryIndexes(db: Db): Promise<void> {
  await Promise.all([
    residents(db).createIndexes([
      { key: { buildingId: 1, verified: 1 } },
      { key: { userId: 1 } },
    ]),
    roles(db).createIndexes([
      { key: { buildingId: 1, held: 1 } },
      { key: { userId: 1 } },
    ]),
  ]);
}

/**
 * Writes a document unless the same or a newer version is stored.
 * @returns the previous document as `before`, or undefined if nothing was written
 */
export async function putIfNewer<D extends { _id: string; version: number }>(
  tx: Pick<Tx, "collection">,
  collection: DeclaredCollection<D>,
  doc: D,
): Promise<{ before: D | null } | undefined> {
  const before = await collection(tx).findOne({ _id: doc._id } as never);
  if (before && before.version >= doc.version) return undefined;
  const { _id, ...fields } = doc;
  await collection(tx).updateOne({ _id } as never, { $set: fields } as never, {
    upsert: true,
  });
  return { before: before as D | null };
}

export const putResident = (tx: Tx<"notifications">, doc: ResidentDoc) =>
  putIfNewer(tx, residents, doc);
export const putRole = (tx: Tx<"notifications">, doc: RoleDoc) =>
  putIfNewer(tx, roles, doc);

export const findBuilding = (tx: Tx<"notifications">, buildingId: string) =>
  buildings(tx).findOne({ _id: buildingId });

/**
 * Returns the ids of a building's managers: the users with the manager role, and the building's own `managerId` unless
 * that user's role was revoked.
 */
export async function findManagers(
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string[]> {
  return (await loadManagerLookup(tx, [buildingId]))(buildingId);
}

/** Loads the managers of several buildings with one command, and returns a function that looks them up by building id. */
export async function loadManagerLookup(
  tx: Tx<"notifications">,
  buildingIds: readonly string[],
): Promise<(buildingId: string) => string[]> {
  const ids = [...new Set(buildingIds)];
  return buildManagerLookup(
    await readTogether(tx, {
      roles: matching<RoleDoc>(ROLES, { buildingId: { $in: ids }, role: MANAGER }),
      buildings: matching<BuildingDoc>(BUILDINGS, { _id: { $in: ids } }),
    }),
  );
}

export const buildManagerLookup =
  ({
    buildings,
    roles,
  }: {
    buildings: readonly BuildingDoc[];
    roles: readonly RoleDoc[];
  }) =>
  (buildingId: string): string[] =>
    listManagerIds(
      buildings.find(({ _id }) => _id === buildingId) ?? null,
      roles.filter((role) => role.buildingId === buildingId),
    );

/**
 * Returns the ids of the users who hold the manager role, plus the building's `managerId` unless that user's role is
 * known to be revoked.
 * @param roles the building's roles, including revoked ones
 */
export function listManagerIds(
  building: BuildingDoc | null,
  roles: readonly RoleDoc[],
): string[] {
  const roleHolderIds = roles
    .filter((roleDoc) => roleDoc.role === MANAGER && roleDoc.held)
    .map(({ userId }) => userId);
  const isRevoked = roles.some(
    (roleDoc) =>
      roleDoc.role === MANAGER && roleDoc.userId === building?.managerId && !roleDoc.held,
  );
  return [
    ...new Set([
      ...(building && !isRevoked ? [building.managerId] : []),
      ...roleHolderIds,
    ]),
  ];
}

/**
 * Loads the residencies and roles of the given users in the given buildings. Returns a function that tells whether a
 * user lives or works in a building. For an emergency, a residency that is not verified yet counts too.
 */
export async function loadMembershipCheck(
  reader: DbOrTx,
  userIds: readonly string[],
  buildingIds: readonly string[],
): Promise<(userId: string, buildingId: string, isEmergency: boolean) => boolean> {
  if (userIds.length === 0) return () => false;
  const filter = { userId: { $in: [...userIds] }, buildingId: { $in: [...buildingIds] } };
  const residencies = await residents(reader)
    .find({ ...filter, $or: [{ verified: true }, { pending: true }] })
    .toArray();
  const roleDocs = await roles(reader).find(filter).toArray();
  const buildingDocs = await buildings(reader).find({ _id: filter.buildingId }).toArray();
  const toKey = (userId: string, buildingId: string): string => `${userId}/${buildingId}`;
  const memberKeys = new Set([
    ...[
      ...residencies.filter(({ verified }) => verified),
      ...roleDocs.filter(({ held }) => held),
    ].map((doc) => toKey(doc.userId, doc.buildingId)),
    ...buildingDocs.flatMap((building) =>
      listManagerIds(
        building,
        roleDocs.filter(({ buildingId }) => buildingId === building._id),
      ).map((userId) => toKey(userId, building._id)),
    ),
  ]);
  const residencyKeys = new Set(
    residencies.map((residency) => toKey(residency.userId, residency.buildingId)),
  );
  return (userId, buildingId, isEmergency) =>
    memberKeys.has(toKey(userId, buildingId)) ||
    (isEmergency && residencyKeys.has(toKey(userId, buildingId)));
}

async function findRoleHolders(
  tx: Tx<"notifications">,
  buildingId: string,
  roleNames: readonly string[],
): Promise<string[]> {
  const roleDocs = await roles(tx)
    .find({ buildingId, held: true, role: { $in: [...roleNames] } })
    .toArray();
  return roleDocs.map(({ userId }) => userId);
}

export const findStaff = (
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string[]> => findRoleHolders(tx, buildingId, ["staff"]);

async function findVerifiedResidents(
  tx: Tx<"notifications">,
  buildingId: string,
  extraFilter: Filter<ResidentDoc> = {},
): Promise<string[]> {
  const residencies = await residents(tx)
    .find({
      buildingId,
      verified: true,
      ...extraFilter,
    })
    .toArray();
  return residencies.map(({ userId }) => userId);
}

/** Returns the ids of the users who claim to live in the building, but are not verified yet. */
export async function findUnverifiedResidents(
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string[]> {
  const pendingResidencies = await residents(tx)
    .find({ buildingId, pending: true })
    .toArray();
  return pendingResidencies.map(({ userId }) => userId);
}

/**
 * Returns the ids of all users in an audience, without duplicates.
 * @param addressedAt when the message was written. If the audience is a list of units, residents who were verified
 * later are left out, so that a delayed or replayed event does not reach a unit's next tenant.
 */
export async function findAudience(
  tx: Tx<"notifications">,
  buildingId: string,
  { type, unitIds, roles }: Audience,
  addressedAt: Date,
): Promise<string[]> {
  const unitFilter = { unitId: { $in: unitIds }, since: { $not: { $gt: addressedAt } } };
  const unitResidentIds =
    type === "unit" ? await findVerifiedResidents(tx, buildingId, unitFilter) : [];
  const audienceRoles: readonly string[] = type === "building" ? RIGHTS.community : roles;
  const roleHolderIds = await findRoleHolders(tx, buildingId, audienceRoles);
  const residentIds = audienceRoles.includes("resident")
    ? await findVerifiedResidents(tx, buildingId)
    : [];
  const managerIds = audienceRoles.includes(MANAGER)
    ? await findManagers(tx, buildingId)
    : [];
  return [
    ...new Set([...unitResidentIds, ...residentIds, ...roleHolderIds, ...managerIds]),
  ];
}
