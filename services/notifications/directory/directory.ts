/** Residents and staff of each building, based on events of residency and iam. The highest version wins. */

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
  /** Version of the latest event. Absent in older documents. */
  version?: number;
}
export interface ResidentDoc {
  /** residencyId */
  _id: string;
  userId: string;
  buildingId: string;
  unitId: string;
  verified: boolean;
  /** The claim is not verified yet. Such people still receive emergencies. */
  pending?: boolean;
  /** When it was verified. Absent in older documents. */
  since?: Date;
  version: number;
}
export interface RoleDoc {
  /** `{userId}/{buildingId}/{role}` */
  _id: string;
  userId: string;
  buildingId: string;
  role: string;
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
 * Writes a document unless a newer version exists. Documents of earlier versions without a number are replaced.
 * @returns the previous document, or undefined if nothing changed
 */
export async function putNewer<D extends { _id: string; version?: number }>(
  tx: Pick<Tx, "collection">,
  collection: DeclaredCollection<D>,
  doc: D & { version: number },
): Promise<{ before: D | null } | undefined> {
  const before = await collection(tx).findOne({ _id: doc._id } as never);
  if (before && (before.version ?? 1) >= doc.version) return undefined;
  const { _id, ...fields } = doc;
  await collection(tx).updateOne({ _id } as never, { $set: fields } as never, {
    upsert: true,
  });
  return { before: before as D | null };
}

export const putResident = (tx: Tx<"notifications">, doc: ResidentDoc) =>
  putNewer(tx, residents, doc);
export const putRole = (tx: Tx<"notifications">, doc: RoleDoc) =>
  putNewer(tx, roles, doc);

export const findBuilding = (tx: Tx<"notifications">, buildingId: string) =>
  buildings(tx).findOne({ _id: buildingId });

/** People with the manager role, and the manager named when the building was created. */
export async function managersOf(
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string[]> {
  return (await managersIn(tx, [buildingId]))(buildingId);
}

/** For several buildings. */
export async function managersIn(
  tx: Tx<"notifications">,
  buildingIds: readonly string[],
): Promise<(buildingId: string) => string[]> {
  const ids = [...new Set(buildingIds)];
  return managersAmong(
    await readTogether(tx, {
      roles: matching<RoleDoc>(ROLES, { buildingId: { $in: ids }, role: MANAGER }),
      buildings: matching<BuildingDoc>(BUILDINGS, { _id: { $in: ids } }),
    }),
  );
}

export const managersAmong =
  ({
    buildings,
    roles,
  }: {
    buildings: readonly BuildingDoc[];
    roles: readonly RoleDoc[];
  }) =>
  (buildingId: string): string[] =>
    managing(
      buildings.find(({ _id }) => _id === buildingId) ?? null,
      roles.filter((role) => role.buildingId === buildingId),
    );

/** The named manager counts until their role is known to be revoked. @param roles including revoked ones */
export function managing(
  building: BuildingDoc | null,
  roles: readonly RoleDoc[],
): string[] {
  const held = roles
    .filter((one) => one.role === MANAGER && one.held)
    .map(({ userId }) => userId);
  const isRevoked = roles.some(
    (one) => one.role === MANAGER && one.userId === building?.managerId && !one.held,
  );
  return [...new Set([...(building && !isRevoked ? [building.managerId] : []), ...held])];
}

/**
 * Whether one of these people lives or works in one of these buildings. For emergencies, unverified claims count too.
 */
export async function belonging(
  reader: DbOrTx,
  userIds: readonly string[],
  buildingIds: readonly string[],
): Promise<(userId: string, buildingId: string, isEmergency: boolean) => boolean> {
  if (userIds.length === 0) return () => false;
  const both = { userId: { $in: [...userIds] }, buildingId: { $in: [...buildingIds] } };
  const living = await residents(reader)
    .find({ ...both, $or: [{ verified: true }, { pending: true }] })
    .toArray();
  const roleList = await roles(reader).find(both).toArray();
  const found = await buildings(reader).find({ _id: both.buildingId }).toArray();
  const key = (userId: string, buildingId: string): string => `${userId}/${buildingId}`;
  const known = new Set([
    ...[
      ...living.filter(({ verified }) => verified),
      ...roleList.filter(({ held }) => held),
    ].map((one) => key(one.userId, one.buildingId)),
    ...found.flatMap((building) =>
      managing(
        building,
        roleList.filter(({ buildingId }) => buildingId === building._id),
      ).map((userId) => key(userId, building._id)),
    ),
  ]);
  const claiming = new Set(living.map((one) => key(one.userId, one.buildingId)));
  return (userId, buildingId, isEmergency) =>
    known.has(key(userId, buildingId)) ||
    (isEmergency && claiming.has(key(userId, buildingId)));
}

async function holders(
  tx: Tx<"notifications">,
  buildingId: string,
  roleList: readonly string[],
): Promise<string[]> {
  const found = await roles(tx)
    .find({ buildingId, held: true, role: { $in: [...roleList] } })
    .toArray();
  return found.map(({ userId }) => userId);
}

export const staffOf = (tx: Tx<"notifications">, buildingId: string): Promise<string[]> =>
  holders(tx, buildingId, ["staff"]);

async function verifiedResidents(
  tx: Tx<"notifications">,
  buildingId: string,
  among: Filter<ResidentDoc> = {},
): Promise<string[]> {
  const found = await residents(tx)
    .find({
      buildingId,
      verified: true,
      ...among,
    })
    .toArray();
  return found.map(({ userId }) => userId);
}

/** People with an unverified claim, who may already live there. */
export async function claimantsOf(
  tx: Tx<"notifications">,
  buildingId: string,
): Promise<string[]> {
  const found = await residents(tx).find({ buildingId, pending: true }).toArray();
  return found.map(({ userId }) => userId);
}

/**
 * All recipients for an audience, without duplicates.
 * @param at when it was addressed. A delayed or replayed event must not reach the next tenant of a unit.
 */
export async function audienceOf(
  tx: Tx<"notifications">,
  buildingId: string,
  { type, unitIds, roles }: Audience,
  at: Date,
): Promise<string[]> {
  if (type === "unit") {
    const then = { unitId: { $in: unitIds }, since: { $not: { $gt: at } } };
    return [...new Set(await verifiedResidents(tx, buildingId, then))];
  }
  const asked: readonly string[] = type === "building" ? RIGHTS.community : roles;
  const some = await holders(tx, buildingId, asked);
  const living = asked.includes("resident")
    ? await verifiedResidents(tx, buildingId)
    : [];
  const named = asked.includes(MANAGER) ? await managersOf(tx, buildingId) : [];
  return [...new Set([...living, ...some, ...named])];
}
