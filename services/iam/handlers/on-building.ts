/**
 * Handles the residency service's building events. When a building gets a new manager, the manager role moves to that
 * user. When its time zone is corrected, a job corrects the residents' time zones.
 */
import type { HandlersOf } from "#backbone";
import { buildTimeZoneJob } from "../accounts/correct-time-zones.ts";
import { syncMainManager } from "../roles/managers.ts";

export const onBuilding = {
  "building.created": async (event, tx, { deps }) => {
    const { buildingId, managerId } = event.payload;
    await syncMainManager(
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
      await tx.schedule(buildTimeZoneJob({ buildingId, before, after }));
    await syncMainManager(tx, deps, { buildingId, managerId, version }, actorId);
  },
} satisfies HandlersOf<"iam">;
