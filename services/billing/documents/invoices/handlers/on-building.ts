import type { HandlersOf } from "#backbone";
import { updateSettings } from "../repository.ts";
import { newSettings } from "../settings.ts";

export const onBuilding = {
  /** Creates default billing settings for a new building, so that it can issue invoices under its own name. */
  "building.created": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    const { _id, ...fields } = newSettings(
      buildingId,
      { name, address, timeZone },
      tx.now,
    );
    await updateSettings(tx, _id, { $setOnInsert: fields }, { upsert: true });
  },
  "building.updated": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    await updateSettings(tx, buildingId, {
      $set: { house: { name, address, timeZone } },
    });
  },
} satisfies HandlersOf<"billing">;
