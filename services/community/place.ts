/** Determines the building for a new text. */

import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, buildingsOf } from "#shared/actor";
import { BuildingUnnamedError } from "./errors.ts";

/** The given building, or the caller's only one. @throws NotFoundError (not theirs), BuildingUnnamedError */
export function placeOf(actor: Actor, buildingId: string | undefined): string {
  if (buildingId !== undefined) {
    if (!belongsTo(actor, buildingId)) throw new NotFoundError("The building");
    return buildingId;
  }
  const mine = buildingsOf(actor);
  const [only] = mine;
  if (mine === "all" || mine.length !== 1 || only === undefined)
    throw new BuildingUnnamedError();
  return only;
}
