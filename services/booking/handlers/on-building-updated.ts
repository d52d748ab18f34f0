import type { HandlersOf } from "#backbone";
import { createNameHandlers } from "#shared/directory/name-handlers";
import { buildTimeZoneChangeJob } from "../resources/time-zone.ts";

const nameHandlers = createNameHandlers<"booking">();

export const onBuildingUpdated = {
  "building.updated": async (event, tx, tools) => {
    await nameHandlers["building.updated"].handle(event, tx, tools);
    const { buildingId, changed = [] } = event.payload;
    if (changed.includes("timeZone"))
      await tx.reschedule(buildTimeZoneChangeJob(buildingId));
  },
} satisfies HandlersOf<"booking">;
