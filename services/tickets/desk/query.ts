/** Converts the parameters of a request for tickets to the parts of a database query. */
import type { Db } from "mongodb";
import type { Actor } from "#shared/actor";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { buildConditions, type ListFilter } from "./filter.ts";
import { UNFINISHED_STATUSES } from "./indexes.ts";
import {
  buildOwnScopes,
  buildScopes,
  isStaffScope,
  keepUnfinished,
  omitBuildings,
  type Scope,
} from "./scope.ts";
import { parseSearchWords } from "./words.ts";

/**
 * Returns the scope (the tickets to search) restricted to a smaller, partial index if the request's filters allow that.
 * For example, only unfinished tickets can be overdue, so a query for overdue tickets need not read years of closed
 * ones.
 */
function narrowScope(
  scope: Scope,
  { status, overdue, danger, visit, awaitsReply }: ListFilter,
): Scope {
  if (awaitsReply) return { ...scope, isAwaiting: true };
  const needsOnlyUnfinished =
    overdue ||
    danger ||
    visit ||
    status?.every((value) => UNFINISHED_STATUSES.includes(value));
  return scope.by === "building" && needsOnlyUnfinished ? keepUnfinished(scope) : scope;
}

/** Restricts the scope to the tickets with or without a visit. A reporter who has moved out sees no visits. */
function filterByVisit(scope: Scope, visit: boolean | undefined): Scope {
  if (visit === undefined) return scope;
  const hasVisit = {
    visitAt: { $ne: null },
    ...(scope.by === "reporter" && { reporterLeft: false }),
  };
  return {
    ...scope,
    filter: { ...scope.filter, ...(visit ? hasVisit : { $nor: [hasVisit] }) },
  };
}

/**
 * Returns the parts of a ticket query: the scopes (filters for the tickets that the actor may see), the conditions from
 * the request's filters, and the search words. Staff get a retired building's tickets only if they name that building.
 * @throws NotFoundError if `buildingId` is not one of the actor's buildings. This is not checked if the actor asks only
 * for their `own` tickets.
 */
export async function buildDeskQuery(
  db: Db,
  actor: Actor,
  params: ListFilter & { buildingId?: string; own?: boolean },
  now: Date,
) {
  const scopes = (params.own ? buildOwnScopes : buildScopes)(actor, params.buildingId);
  const spansBuildings = params.buildingId === undefined && scopes.some(isStaffScope);
  const retiredIds = spansBuildings ? await loadRetiredIds(db) : [];
  return {
    scopes: scopes.map((scope) =>
      narrowScope(filterByVisit(omitBuildings(scope, retiredIds), params.visit), params),
    ),
    filter: buildConditions(params, now),
    words: params.text === undefined ? [] : parseSearchWords(params.text),
  };
}
