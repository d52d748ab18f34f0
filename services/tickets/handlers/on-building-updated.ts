import type { HandlersOf } from "#backbone";
import { createNameHandlers } from "#shared/directory/follow";
import { recalculation } from "../hours/recalculate.ts";

const names = createNameHandlers<"tickets">();

export const onBuildingUpdated = {
  /** Updates the name and the business hours, which the event does not contain. */
  "building.updated": async (event, tx, tools) => {
    await names["building.updated"].handle(event, tx, tools);
    await tx.reschedule(recalculation(event.payload.buildingId));
  },
} satisfies HandlersOf<"tickets">;
