import type { Call } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";

/** Buildings in which the caller's claim is not verified yet. Empty if residency is unavailable. */
export async function unverifiedBuildings(call: Call): Promise<string[]> {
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
