/** residency names the manager of a building; iam grants and revokes the corresponding role. */
import type { HandlersOf } from "#backbone";
import { correctZones } from "../accounts/correct-time-zones.ts";
import { nameManager } from "../roles/managers.ts";

export const onBuilding = {
  "building.created": async (event, tx, { deps }) => {
    const { buildingId, managerId } = event.payload;
    await nameManager(
      tx,
      deps,
      { buildingId, managerId, version: 1 },
      event.meta.actorId ?? managerId,
    );
  },
  "building.updated": async ({ payload }, tx, { deps }) => {
    const { buildingId, managerId, version, actorId } = payload;
    const { previousTimeZone: before, timeZone: after } = payload;
    if (before !== undefined)
      await tx.schedule(correctZones({ buildingId, before, after }));
    await nameManager(tx, deps, { buildingId, managerId, version }, actorId);
  },
} satisfies HandlersOf<"iam">;
