import type { HandlersOf } from "#backbone";
import { SETTINGS } from "../repository.ts";
import { newSettings, type SettingsDoc } from "../settings.ts";

export const onBuilding = {
  /** Default settings let a new building bill immediately, under its own name. */
  "building.created": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    const { _id, ...fields } = newSettings(
      buildingId,
      { name, address, timeZone },
      tx.now,
    );
    await tx
      .collection<SettingsDoc>(SETTINGS)
      .updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
  },
  "building.updated": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    await tx
      .collection<SettingsDoc>(SETTINGS)
      .updateOne({ _id: buildingId }, { $set: { house: { name, address, timeZone } } });
  },
} satisfies HandlersOf<"billing">;
