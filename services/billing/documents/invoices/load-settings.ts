/**
 * Loads a building's billing settings. If the building has none yet, default settings are created with the name and
 * address from the residency service.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { billingSettings, readSettings } from "./repository.ts";
import { newSettings, type SettingsDoc } from "./settings.ts";

export interface LoadContext {
  db: Db;
  call: Call;
  now: Date;
}

/**
 * Returns a building's billing settings, and creates them if they are missing. Call it outside a transaction.
 * @throws NotFoundError if the building doesn't exist
 */
export async function loadOrCreateSettings(
  { db, call, now }: LoadContext,
  buildingId: string,
): Promise<SettingsDoc> {
  const storedSettings = await readSettings(db, buildingId);
  if (storedSettings) return storedSettings;
  const defaults = newSettings(
    buildingId,
    await call("residency.addressOf", { buildingId }),
    now,
  );
  const { _id, ...fields } = defaults;
  await billingSettings(db).updateOne(
    { _id },
    { $setOnInsert: fields },
    { upsert: true },
  );
  return (await readSettings(db, buildingId)) ?? defaults;
}
