import type { HandlersOf } from "#backbone";
import { createNameHandlers } from "#shared/directory/name-handlers";
import { buildRecalculationJob } from "../hours/recalculate.ts";

const nameHandlers = createNameHandlers<"tickets">();

export const onBuildingUpdated = {
  /**
   * Stores the building's new name, and schedules a job that recalculates its tickets' deadlines. That job loads the
   * business hours, because the event does not contain them.
   */
  "building.updated": async (event, tx, tools) => {
    await nameHandlers["building.updated"].handle(event, tx, tools);
    await tx.reschedule(buildRecalculationJob(event.payload.buildingId));
  },
} satisfies HandlersOf<"tickets">;
