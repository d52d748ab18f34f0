import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";

/**
 * Returns the ids of the buildings in which the caller has claimed a residency that is not verified yet. Returns an
 * empty list if the service `residency` is unavailable, so that the search still works.
 */
export async function loadPendingBuildingIds(call: Call): Promise<string[]> {
  try {
    const { items } = await call("residency.listResidencies", {
      status: "pending",
      limit: 20,
    });
    return [...new Set(items.map(({ buildingId }) => buildingId))];
  } catch (error) {
    if (isAppError(error) && error.status === 503) return [];
    throw error;
  }
}
