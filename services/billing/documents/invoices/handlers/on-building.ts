import type { HandlersOf } from "#backbone";
import { billingSettings } from "../repository.ts";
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
    await billingSettings(tx).updateOne(
      { _id },
      { $setOnInsert: fields },
      { upsert: true },
    );
  },
  "building.updated": async ({ payload }, tx) => {
    const { buildingId, name, address, timeZone } = payload;
    await billingSettings(tx).updateOne(
      { _id: buildingId },
      { $set: { house: { name, address, timeZone } } },
    );
  },
} satisfies HandlersOf<"billing">;
