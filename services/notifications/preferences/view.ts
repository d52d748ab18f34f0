import type { Db } from "mongodb";
import { buildRecord } from "#backbone/basics";
import { PERSONAL } from "../channels/schemas.ts";
import { addressState, type PersonDoc } from "../directory/people.ts";
import { people, subscriptionsOf } from "../repository.ts";
import { choicesOf, DEFAULT_DIGEST_AT, type PreferencesDoc } from "./preferences.ts";

/** Additional data shown with the preferences. */
export interface Reach {
  person: PersonDoc | null;
  devices: number;
}

export async function reachOf(db: Db, userId: string): Promise<Reach> {
  const [person, devices] = await Promise.all([
    people(db).findOne({ _id: userId }),
    subscriptionsOf(db).countDocuments({ userId }),
  ]);
  return { person, devices };
}

export const viewPreferences = (
  doc: PreferencesDoc | null,
  { person, devices }: Reach,
) => ({
  version: doc?.version ?? 0,
  types: choicesOf(doc ?? undefined),
  quietHours: doc?.quietHours ?? null,
  digestAt: doc ? doc.digestAt : DEFAULT_DIGEST_AT,
  addresses: {
    ...buildRecord(PERSONAL, (channel) => addressState(person, channel)),
    push: devices,
  },
  updatedAt: doc?.updatedAt.toISOString() ?? null,
});
