import type { HandlersOf } from "#backbone";
import { createNameHandlers } from "#shared/directory/name-handlers";
import { buildZoneJob } from "../resources/time-zone.ts";

const names = createNameHandlers<"booking">();

export const onBuildingUpdated = {
  "building.updated": async (event, tx, tools) => {
    await names["building.updated"].handle(event, tx, tools);
    const { buildingId, changed = [] } = event.payload;
    if (changed.includes("timeZone")) await tx.reschedule(buildZoneJob(buildingId));
  },
} satisfies HandlersOf<"booking">;
