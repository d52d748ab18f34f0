import type { Db } from "mongodb";
import { buildRecord } from "#backbone/basics";
import { PROFILE_CHANNELS } from "../channels/schemas.ts";
import { type PersonDoc, viewAddress } from "../directory/people.ts";
import { people, pushSubscriptions } from "../repository.ts";
import { DEFAULT_DIGEST_AT, type PreferencesDoc, resolveChoices } from "./preferences.ts";

/**
 * How a user can be reached: their profile with its addresses, and their number of push devices. The API shows both
 * with the preferences.
 */
export interface Reachability {
  person: PersonDoc | null;
  deviceCount: number;
}

export async function loadReachability(db: Db, userId: string): Promise<Reachability> {
  const [person, deviceCount] = await Promise.all([
    people(db).findOne({ _id: userId }),
    pushSubscriptions(db).countDocuments({ userId }),
  ]);
  return { person, deviceCount };
}

export const viewPreferences = (
  doc: PreferencesDoc | null,
  { person, deviceCount }: Reachability,
) => ({
  version: doc?.version ?? 0,
  types: resolveChoices(doc ?? undefined),
  quietHours: doc?.quietHours ?? null,
  digestAt: doc ? doc.digestAt : DEFAULT_DIGEST_AT,
  addresses: {
    ...buildRecord(PROFILE_CHANNELS, (channel) => viewAddress(person, channel)),
    push: deviceCount,
  },
  updatedAt: doc?.updatedAt.toISOString() ?? null,
});
