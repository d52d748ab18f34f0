/** An endpoint works only as long as the rights by which it got its URL and its secret. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { lostAmong } from "#shared/access/lost-rights";
import type { Actor } from "#shared/actor";
import type { Backer, EndpointDoc } from "./model.ts";
import { findKey } from "./repository.ts";
import type { DisabledBecause } from "./schemas.ts";

export const backerOf = ({ userId, keyId }: Actor): Backer => ({
  userId,
  keyId: keyId ?? null,
});

export const ownedBy = ({ userId, keyId }: Actor) => ({
  ownerId: userId,
  keyId: keyId ?? null,
});

interface Asking {
  db: Db;
  call: Call;
  now: Date;
}

async function lapseOf(
  { db, call, now }: Asking,
  { userId, keyId }: Backer,
  buildingIds: readonly string[],
): Promise<DisabledBecause | undefined> {
  const lost = await lostAmong(call, { userId, buildingId: null }, buildingIds);
  if (lost.length > 0) return "owner_not_manager";
  if (keyId === null) return undefined;
  const key = await findKey(db, keyId);
  return key && key.expiresAt > now ? undefined : "key_ended";
}

/** @returns undefined while the endpoint may receive events */
export async function whyUnbacked(
  asking: Asking,
  { ownerId, keyId = null, secretBy, buildingIds }: EndpointDoc,
): Promise<DisabledBecause | undefined> {
  const lapse = await lapseOf(asking, { userId: ownerId, keyId }, buildingIds);
  if (lapse || !secretBy) return lapse;
  return (await lapseOf(asking, secretBy, buildingIds)) && "secret_exposed";
}
