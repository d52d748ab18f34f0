/**
 * Loads a building's billing settings. If the building predates billing, they are created from residency's data on
 * first use.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { readSettings, settingsOf } from "./repository.ts";
import { newSettings, type SettingsDoc } from "./settings.ts";

export interface Asking {
  db: Db;
  call: Call;
  now: Date;
}

/** Call this outside a transaction. @throws NotFoundError if the building doesn't exist */
export async function knownSettings(
  { db, call, now }: Asking,
  buildingId: string,
): Promise<SettingsDoc> {
  const known = await readSettings(db, buildingId);
  if (known) return known;
  const fresh = newSettings(
    buildingId,
    await call("residency.addressOf", { buildingId }),
    now,
  );
  const { _id, ...fields } = fresh;
  await settingsOf(db).updateOne({ _id }, { $setOnInsert: fields }, { upsert: true });
  return (await readSettings(db, buildingId)) ?? fresh;
}
