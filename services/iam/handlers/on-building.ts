/**
 * Handles the residency service's building events. When a building gets a new manager, the manager role moves to that
 * user. When its time zone is corrected, a job corrects the residents' time zones.
 */
import type { HandlersOf } from "#backbone";
import { RETIRED_BUILDINGS_JOB } from "#shared/directory/retired-buildings";
import { buildTimeZoneJob } from "../accounts/correct-time-zones.ts";
import { syncMainManager } from "../roles/managers.ts";
import { closeBuildings } from "../roles/retired-buildings.ts";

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
  "building.retired": async ({ payload: { buildingId, actorId } }, tx, { deps }) => {
    // This is not left to the job, which would miss a building that is restored at once.
    await closeBuildings(tx, deps, [buildingId], actorId);
    await tx.reschedule(RETIRED_BUILDINGS_JOB);
  },
  "building.restored": (_, tx) => tx.reschedule(RETIRED_BUILDINGS_JOB),
} satisfies HandlersOf<"iam">;
