/** Determines the building that a request is for, if the request may leave out `buildingId`. */

import { NotFoundError } from "#backbone/basics";
import { can, type Right } from "#shared/access/rights";
import { type Actor, buildingsOf } from "#shared/actor";
import { BuildingUnnamedError } from "../errors.ts";

/**
 * Returns the given building's id after checking the caller's right there. If no id is given, returns the caller's only
 * building.
 * @throws NotFoundError if the caller doesn't have the right in the given building
 * @throws BuildingUnnamedError if no id is given, and the caller has no building or several
 */
export function resolveBuildingId(
  actor: Actor,
  buildingId: string | undefined,
  right: Right = "community",
): string {
  if (buildingId !== undefined) {
    if (!can(actor, right, buildingId)) throw new NotFoundError("The building");
    return buildingId;
  }
  const buildingIds = buildingsOf(actor, right);
  const [onlyBuildingId] = buildingIds;
  if (buildingIds === "all" || buildingIds.length !== 1 || onlyBuildingId === undefined)
    throw new BuildingUnnamedError();
  return onlyBuildingId;
}
