import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { rememberBuilding } from "../shell/person.ts";

const POLL_INTERVAL_MS = 250;
const MAX_ATTEMPTS = 80;

/**
 * Selects the building, and polls until the user's account has a membership or role in it, for about 20 seconds at
 * most. The account is updated asynchronously by an event, so the next view might otherwise lack the building.
 */
export async function waitForBuildingAccess(buildingId: string): Promise<void> {
  rememberBuilding(buildingId);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const { memberships, roles } = await api.get("/users/me");
    if ([...memberships, ...roles].some((grant) => grant.buildingId === buildingId))
      return;
    await pause(POLL_INTERVAL_MS);
  }
}
