/**
 * Determines which tickets a caller may see. The result is a list of scopes, and each scope is a filter that one index
 * can serve.
 */

import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { listBuildings } from "#shared/access/rights";
import {
  type Actor,
  isAdmin,
  isKey,
  isResidentOf,
  isStaffOf,
  staffBuildingsOf,
} from "#shared/actor";
import { NOT_FOR_BUILDING, type TicketDoc } from "../model.ts";
import { UNFINISHED_STATUSES } from "./indexes.ts";

export interface Scope {
  filter: Filter<TicketDoc>;
  /**
   * What the filter selects tickets by, which decides the index to use. `all` means that it selects the tickets of all
   * buildings.
   */
  by: "building" | "all" | "reporter" | "contractor";
  /** Set if the filter excludes closed and cancelled tickets, so that a smaller index can be used. */
  isUnfinished?: true;
  /** Set if the request asks only for tickets that await a reply, so that a smaller index can be used. */
  isAwaiting?: true;
}

/**
 * Leaves out merged duplicates. Staff see only the main ticket in their lists, while a reporter still sees their own
 * duplicate.
 */
const NOT_MERGED = { "desk.merged": false };

export const buildStaffScope = (buildingIds: string[]): Scope => ({
  filter: { buildingId: { $in: buildingIds }, ...NOT_MERGED },
  by: "building",
});

/** Restricts a scope to the partial indexes. MongoDB scans such an index whole, unless the query repeats its filter. */
export const keepUnfinished = (scope: Scope): Scope => ({
  ...scope,
  filter: { ...scope.filter, status: { $in: [...UNFINISHED_STATUSES] } },
  isUnfinished: true,
});

/**
 * Returns the filters ("scopes") for the tickets that the actor may see, one for each of their roles: staff, reporter
 * and contractor. No ticket matches two of them.
 * @throws NotFoundError if `buildingId` is given, and the actor is neither staff nor a resident there
 */
export function buildScopes(actor: Actor, buildingId: string | undefined): Scope[] {
  const reporterId = actor.userId;
  const ownFilter = { reporterId, ...NOT_FOR_BUILDING };
  if (buildingId !== undefined) {
    if (isStaffOf(actor, buildingId))
      return [{ filter: { buildingId, ...NOT_MERGED }, by: "building" }];
    if (isResidentOf(actor, buildingId))
      return [{ filter: { buildingId, ...ownFilter }, by: "reporter" }];
    throw new NotFoundError("The building");
  }
  if (isAdmin(actor)) return [{ filter: NOT_MERGED, by: "all" }];
  const staffBuildingIds = [...new Set(staffBuildingsOf(actor))];
  const staffScope = buildStaffScope(staffBuildingIds);
  if (isKey(actor)) return [staffScope];
  const otherBuildingIds = listBuildings(actor, "visit").filter(
    (id) => !staffBuildingIds.includes(id),
  );
  const contractorScope: Scope = {
    filter: {
      "work.contractorId": actor.userId,
      "work.isOpen": true,
      reporterId: { $ne: reporterId },
      buildingId: { $in: otherBuildingIds },
    },
    by: "contractor",
  };
  const contractorScopes = otherBuildingIds.length === 0 ? [] : [contractorScope];
  if (staffBuildingIds.length === 0)
    return [{ filter: ownFilter, by: "reporter" }, ...contractorScopes];
  return [
    staffScope,
    { filter: { ...ownFilter, buildingId: { $nin: staffBuildingIds } }, by: "reporter" },
    ...contractorScopes,
  ];
}

/**
 * Returns the scope of the tickets that the actor has reported. For an API key it matches nothing, because a key is not
 * a person.
 */
export function buildOwnScopes(actor: Actor, buildingId: string | undefined): Scope[] {
  const reporterId = isKey(actor) ? { $in: [] } : actor.userId;
  const filter = { reporterId, ...NOT_FOR_BUILDING, ...(buildingId && { buildingId }) };
  return [{ filter, by: "reporter" }];
}

export const isStaffScope = ({ by }: Scope): boolean => by === "building" || by === "all";

/** Leaves these buildings out of a staff scope. */
export const omitBuildings = (scope: Scope, ids: string[]): Scope =>
  ids.length > 0 && isStaffScope(scope)
    ? { ...scope, filter: { ...scope.filter, $and: [{ buildingId: { $nin: ids } }] } }
    : scope;

export function includeDuplicates(scope: Scope): Scope {
  const { "desk.merged": _, ...filter } = scope.filter;
  return { ...scope, filter };
}
