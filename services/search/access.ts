/**
 * Search permissions. A document's shelf and readers are determined when it is written; the caller's current
 * memberships become part of every query.
 */

import type { Filter } from "mongodb";
import { firstIdAt } from "#backbone/basics";
import type { Home } from "#shared/access/homes";
import { can, listBuildings } from "#shared/access/rights";
import {
  type Actor,
  hasRole,
  isAdmin,
  isManagerOf,
  isResidentOf,
  isStaffOf,
  type Role,
} from "#shared/actor";
import type { SearchDoc } from "./model.ts";
import { shelf } from "./shelves.ts";

/** Filters that together cover everything the caller may find. Each uses its own index. */
export interface Allowed {
  filters: readonly Filter<SearchDoc>[];
  /** Vocabularies for expanding the query. */
  vocabularies: readonly string[];
}

/** Stands for all buildings. */
export const EVERYWHERE = "*";

/**
 * @param waiting buildings in which the caller's claim is not verified yet @param only restricts the search to one
 * building
 */
export function allowedTo(
  actor: Actor,
  homes: readonly Home[],
  waiting: readonly string[] = [],
  only?: string,
): Allowed {
  const asked = (ids: readonly string[]): string[] =>
    ids.filter((id) => only === undefined || id === only);
  if (isAdmin(actor)) {
    const filter =
      only === undefined ? { shelf: { $ne: null } } : { shelf: { $in: all(only) } };
    return { filters: [filter], vocabularies: [only ?? EVERYWHERE] };
  }
  const mine = asked(listBuildings(actor, "visit"));
  const shelves = [
    ...asked(waiting).map((id) => shelf("public", id)),
    ...mine
      .filter((id) => can(actor, "community", id))
      .flatMap((id) => [shelf("public", id), shelf("home", id)]),
    ...mine.filter((id) => isStaffOf(actor, id)).map((id) => shelf("staff", id)),
    ...mine.filter((id) => isManagerOf(actor, id)).map((id) => shelf("some", id)),
  ];
  const readers = mine
    .filter((id) => !isManagerOf(actor, id))
    .map((id) => ({
      shelf: shelf("some", id),
      $or: [
        { readers: { $in: readerKeysOf(actor, id) } },
        ...homes.filter(({ buildingId }) => buildingId === id).flatMap(addressedTo),
      ],
    }));
  // Reporters can still find their tickets after moving out.
  const own = {
    // The index is a partial one. Without its condition, MongoDB would read all of it.
    ownerId: { $eq: actor.userId, $type: "string" as const },
    shelf: { $ne: null },
    $or: [
      { buildingId: { $in: mine } },
      { type: "ticket" as const, ...(only !== undefined && { buildingId: only }) },
    ],
  };
  const shelved = shelves.length > 0 ? [{ shelf: { $in: [...new Set(shelves)] } }] : [];
  return {
    filters: [...shelved, ...readers, own],
    vocabularies: [...new Set([...mine, ...asked(waiting)])],
  };
}

const all = (buildingId: string): string[] =>
  (["public", "home", "some", "staff"] as const).map((kind) => shelf(kind, buildingId));

/** A post's id tells when it was written, which is never after its publication. Older documents have nothing else. */
const addressedTo = ({ unitId, since }: Home): Filter<SearchDoc>[] => [
  { readers: `unit:${unitId}`, publishedAt: { $gte: since } },
  {
    readers: `unit:${unitId}`,
    publishedAt: { $exists: false },
    refId: { $gte: firstIdAt(since) },
  },
];

const ROLES: readonly Role[] = ["staff", "manager", "provider"];

/** The keys with which a caller can read in a building. */
const readerKeysOf = (actor: Actor, buildingId: string): string[] => [
  ...(isResidentOf(actor, buildingId) ? ["role:resident"] : []),
  ...actor.memberships
    .filter((home) => home.buildingId === buildingId)
    .map(({ relation }) => `relation:${relation}`),
  ...ROLES.filter((role) => hasRole(actor, buildingId, [role])).map(
    (role) => `role:${role}`,
  ),
];
