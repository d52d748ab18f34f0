/**
 * Checks whether a webhook endpoint may still receive events. The users who set its URL and its secret must still
 * manage its buildings, and any API key that they used for this must still be valid.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import type { Actor } from "#shared/actor";
import type { EndpointDoc, Principal } from "./model.ts";
import { findKey } from "./repository.ts";
import type { DisabledBecause } from "./schemas.ts";

export const toPrincipal = ({ userId, keyId }: Actor): Principal => ({
  userId,
  keyId: keyId ?? null,
});

export const toOwnerFields = ({ userId, keyId }: Actor) => ({
  ownerId: userId,
  keyId: keyId ?? null,
});

interface RightsContext {
  db: Db;
  call: Call;
  now: Date;
}

async function findLostRight(
  { db, call, now }: RightsContext,
  { userId, keyId }: Principal,
  buildingIds: readonly string[],
): Promise<DisabledBecause | undefined> {
  const responses = await Promise.all(
    buildingIds.map((buildingId) =>
      call("iam.hasRole", { userId, buildingId, roles: ["manager"] }),
    ),
  );
  if (responses.some(({ allowed }) => !allowed)) return "owner_not_manager";
  if (keyId === null) return undefined;
  const key = await findKey(db, keyId);
  return key && key.expiresAt > now ? undefined : "key_ended";
}

/**
 * Returns the reason why the endpoint must be disabled, or undefined if it may still receive events. It checks the
 * rights of the endpoint's owner, and of the user who last changed its secret.
 */
export async function findDisableReason(
  context: RightsContext,
  { ownerId, keyId = null, secretBy, buildingIds }: EndpointDoc,
): Promise<DisabledBecause | undefined> {
  const ownerReason = await findLostRight(
    context,
    { userId: ownerId, keyId },
    buildingIds,
  );
  if (ownerReason || !secretBy) return ownerReason;
  return (await findLostRight(context, secretBy, buildingIds)) && "secret_exposed";
}
