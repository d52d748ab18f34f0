import type { HandlersOf } from "#backbone";
import { settingsOf } from "../repository.ts";
import { newSettings } from "../settings.ts";

export const onBuilding = {
  /** Default settings let a new building bill immediately, under its own name. */
  "building.created": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    const { _id, ...fields } = newSettings(
      buildingId,
      { name, address, timeZone },
      tx.now,
    );
    await settingsOf(tx).updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
  },
  "building.updated": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    await settingsOf(tx).updateOne(
      { _id: buildingId },
      { $set: { house: { name, address, timeZone } } },
    );
  },
} satisfies HandlersOf<"billing">;
