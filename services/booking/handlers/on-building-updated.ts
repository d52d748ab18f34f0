import type { HandlersOf } from "#backbone";
import { followNames } from "#shared/directory/follow";
import { shiftZone } from "../resources/time-zone.ts";

const names = followNames<"booking">();

export const onBuildingUpdated = {
  "building.updated": async (event, tx, tools) => {
    await names["building.updated"].handle(event, tx, tools);
    const { buildingId, changed = [] } = event.payload;
    if (changed.includes("timeZone")) await tx.reschedule(shiftZone(buildingId));
  },
} satisfies HandlersOf<"booking">;
