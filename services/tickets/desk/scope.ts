/** The tickets a caller may see, as filters for the first fields of an index. */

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
import { NOT_FOR_CALLER, type TicketDoc } from "../model.ts";

export interface Scope {
  filter: Filter<TicketDoc>;
  /** First field of the index: buildings, all tickets, the reporter, or the contractor. */
  by: "building" | "all" | "reporter" | "contractor";
  /** The filter admits only unfinished tickets. */
  isUnfinished?: true;
  /** The request admits only tickets that await a reply. */
  isAwaiting?: true;
}

/** Duplicates are visible to their reporters only; the desk shows the main ticket. */
const ON_DESK = { "desk.merged": false };

/** The scopes do not overlap. @throws NotFoundError unless it is one of the caller's buildings */
export function scopesOf(actor: Actor, buildingId: string | undefined): Scope[] {
  const reporterId = actor.userId;
  const own = { reporterId, ...NOT_FOR_CALLER };
  if (buildingId !== undefined) {
    if (isStaffOf(actor, buildingId))
      return [{ filter: { buildingId, ...ON_DESK }, by: "building" }];
    if (isResidentOf(actor, buildingId))
      return [{ filter: { buildingId, ...own }, by: "reporter" }];
    throw new NotFoundError("The building");
  }
  if (isAdmin(actor)) return [{ filter: ON_DESK, by: "all" }];
  const buildings = [...new Set(staffBuildingsOf(actor))];
  const desk: Scope = {
    filter: { buildingId: { $in: buildings }, ...ON_DESK },
    by: "building",
  };
  if (isKey(actor)) return [desk];
  const visited = listBuildings(actor, "visit").filter((id) => !buildings.includes(id));
  const jobs: Scope = {
    filter: {
      "work.contractorId": actor.userId,
      "work.isOpen": true,
      reporterId: { $ne: reporterId },
      buildingId: { $in: visited },
    },
    by: "contractor",
  };
  const work = visited.length === 0 ? [] : [jobs];
  if (buildings.length === 0) return [{ filter: own, by: "reporter" }, ...work];
  return [
    desk,
    { filter: { ...own, buildingId: { $nin: buildings } }, by: "reporter" },
    ...work,
  ];
}

/** What the caller has reported. An API key is no person, so it has nothing. */
export function ownScopesOf(actor: Actor, buildingId: string | undefined): Scope[] {
  const reporterId = isKey(actor) ? { $in: [] } : actor.userId;
  // Staff are the reporter of what they record for a caller.
  const filter = { reporterId, caller: null, ...(buildingId && { buildingId }) };
  return [{ filter, by: "reporter" }];
}

export function includeDuplicates(scope: Scope): Scope {
  const { "desk.merged": _, ...filter } = scope.filter;
  return { ...scope, filter };
}
