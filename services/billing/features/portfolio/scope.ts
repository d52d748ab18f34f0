import type { Db } from "mongodb";
import { type Actor, buildingsOf, isManagerOf } from "#shared/actor";
import { billingSettings, checkManages } from "../../documents/invoices/repository.ts";

/**
 * Returns the ids of the buildings that a list across buildings covers: the requested buildings, or else all that the
 * actor manages. The permission check is the same as for a single building.
 * @throws NotFoundError if the actor does not manage a requested building
 */
export async function loadManagedBuildingIds(
  db: Db,
  actor: Actor,
  requestedIds: readonly string[] | undefined,
): Promise<string[]> {
  if (requestedIds) {
    for (const id of requestedIds) checkManages(actor, id);
    return [...requestedIds];
  }
  const managedIds = buildingsOf(actor, "manage");
  const ids =
    managedIds === "all" ? await billingSettings(db).distinct("_id") : managedIds;
  return ids.filter((id) => isManagerOf(actor, id));
}
