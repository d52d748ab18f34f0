/** Determines the building for a new text. */

import { NotFoundError } from "#backbone/basics";
import { can, type Right } from "#shared/access/rights";
import { type Actor, buildingsOf } from "#shared/actor";
import { BuildingUnnamedError } from "../errors.ts";

/** The given building, or the caller's only one. @throws NotFoundError (not theirs), BuildingUnnamedError */
export function placeOf(
  actor: Actor,
  buildingId: string | undefined,
  right: Right = "community",
): string {
  if (buildingId !== undefined) {
    if (!can(actor, right, buildingId)) throw new NotFoundError("The building");
    return buildingId;
  }
  const mine = buildingsOf(actor, right);
  const [only] = mine;
  if (mine === "all" || mine.length !== 1 || only === undefined)
    throw new BuildingUnnamedError();
  return only;
}
