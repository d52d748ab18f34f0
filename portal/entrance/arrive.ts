import { api } from "../api/api.ts";
import { pause } from "../api/pause.ts";
import { rememberBuilding } from "../shell/person.ts";

const PAUSE_MS = 250;
const TRIES = 80;

/** An account hears of its new home or role by an event. This waits for it, so that the first view has the building. */
export async function arriveIn(buildingId: string): Promise<void> {
  rememberBuilding(buildingId);
  for (let tries = 0; tries < TRIES; tries++) {
    const { memberships, roles } = await api.get("/users/me");
    if ([...memberships, ...roles].some((one) => one.buildingId === buildingId)) return;
    await pause(PAUSE_MS);
  }
}
