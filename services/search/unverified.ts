import type { Call } from "#backbone";
import { type Actor, isKey } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";

/**
 * Returns the ids of the buildings in which the caller has claimed a residency that is not verified yet. Returns an
 * empty list if the service `residency` is unavailable, so that the search still works.
 */
export async function loadPendingBuildingIds(
  call: Call,
  actor: Actor,
): Promise<string[]> {
  if (isKey(actor)) return [];
  try {
    const { userId } = actor;
    return (await call("residency.pendingBuildings", { userId })).buildingIds;
  } catch (error) {
    if (isAppError(error) && error.status === 503) return [];
    throw error;
  }
}
