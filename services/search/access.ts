/**
 * Builds the filters that limit a search to what the caller may read. Each indexed document stores who may read it, in
 * the fields `shelf` (a group such as a building's residents) and `readers`. Each query compares these fields with the
 * caller's current roles and residencies.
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
import { formatShelf } from "./shelves.ts";

/**
 * What a user may search. A document may be found if it matches any of the `filters`. The filters are separate so that
 * each can use a suitable index.
 */
export interface SearchAccess {
  filters: readonly Filter<SearchDoc>[];
  /**
   * The ids of the buildings whose vocabularies (lists of indexed words) are used to find other forms and spellings of
   * the query's words.
   */
  vocabularies: readonly string[];
}

/**
 * Used in place of a building's id for the vocabulary that has the words of all buildings. An administrator's search
 * uses this vocabulary.
 */
export const ALL_BUILDINGS = "*";

/**
 * Returns the filters for the documents that a user may find.
 * @param pendingBuildingIds the buildings in which the user's residency is not verified yet. There they find only
 * public texts.
 * @param onlyBuildingId restricts the search to one building
 */
export function buildSearchAccess(
  actor: Actor,
  residencies: readonly Home[],
  pendingBuildingIds: readonly string[] = [],
  onlyBuildingId?: string,
): SearchAccess {
  const restrict = (ids: readonly string[]): string[] =>
    ids.filter((id) => onlyBuildingId === undefined || id === onlyBuildingId);
  if (isAdmin(actor)) {
    const filter =
      onlyBuildingId === undefined
        ? { shelf: { $ne: null } }
        : { shelf: { $in: listShelves(onlyBuildingId) } };
    return { filters: [filter], vocabularies: [onlyBuildingId ?? ALL_BUILDINGS] };
  }
  const ownBuildingIds = restrict(listBuildings(actor, "visit"));
  const shelves = [
    ...restrict(pendingBuildingIds).map((id) => formatShelf("public", id)),
    ...ownBuildingIds
      .filter((id) => can(actor, "community", id))
      .flatMap((id) => [formatShelf("public", id), formatShelf("home", id)]),
    ...ownBuildingIds
      .filter((id) => isStaffOf(actor, id))
      .map((id) => formatShelf("staff", id)),
    ...ownBuildingIds
      .filter((id) => isManagerOf(actor, id))
      .map((id) => formatShelf("some", id)),
  ];
  const readerFilters = ownBuildingIds
    .filter((id) => !isManagerOf(actor, id))
    .map((id) => ({
      shelf: formatShelf("some", id),
      $or: [
        { readers: { $in: listReaderKeys(actor, id) } },
        ...residencies
          .filter(({ buildingId }) => buildingId === id)
          .flatMap(buildUnitFilters),
      ],
    }));
  // Users can find their own texts in their current buildings, and their own tickets even after they have moved out.
  const ownerFilter = {
    // The index on `ownerId` is partial, and covers only strings. `$type` repeats that condition here, because MongoDB
    // would otherwise scan the whole index.
    ownerId: { $eq: actor.userId, $type: "string" as const },
    shelf: { $ne: null },
    $or: [
      { buildingId: { $in: ownBuildingIds } },
      {
        type: "ticket" as const,
        ...(onlyBuildingId !== undefined && { buildingId: onlyBuildingId }),
      },
    ],
  };
  const shelfFilters =
    shelves.length > 0 ? [{ shelf: { $in: [...new Set(shelves)] } }] : [];
  return {
    filters: [...shelfFilters, ...readerFilters, ownerFilter],
    vocabularies: [...new Set([...ownBuildingIds, ...restrict(pendingBuildingIds)])],
  };
}

const listShelves = (buildingId: string): string[] =>
  (["public", "home", "some", "staff"] as const).map((kind) =>
    formatShelf(kind, buildingId),
  );

/**
 * Returns the filters for posts that were addressed to the user's unit (flat) after the user moved in (`since`). If a
 * search document has no `publishedAt`, the creation time in the post's UUIDv7 id (`refId`) is used instead. That time
 * is never later than the publication, so no older post is revealed.
 */
const buildUnitFilters = ({ unitId, since }: Home): Filter<SearchDoc>[] => [
  { readers: `unit:${unitId}`, publishedAt: { $gte: since } },
  {
    readers: `unit:${unitId}`,
    publishedAt: { $exists: false },
    refId: { $gte: firstIdAt(since) },
  },
];

const ROLES: readonly Role[] = ["staff", "manager", "provider"];

/**
 * Returns the user's roles and relations in a building, such as `role:staff` or `relation:owner`. The user may find a
 * document whose `readers` include one of these keys.
 */
const listReaderKeys = (actor: Actor, buildingId: string): string[] => [
  ...(isResidentOf(actor, buildingId) ? ["role:resident"] : []),
  ...actor.memberships
    .filter((membership) => membership.buildingId === buildingId)
    .map(({ relation }) => `relation:${relation}`),
  ...ROLES.filter((role) => hasRole(actor, buildingId, [role])).map(
    (role) => `role:${role}`,
  ),
];
