import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import type { Actor } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import {
  type ApiKeyDoc,
  type DeliveryDoc,
  type EndpointDoc,
  managesAll,
} from "./model.ts";
import type { DisabledBecause } from "./schemas.ts";

export const KEYS = "api_keys";
const DELIVERY_RETENTION_DAYS = 14;

export const keys = declareCollection<ApiKeyDoc>(KEYS);
export const endpoints = declareCollection<EndpointDoc>("webhook_endpoints");
export const deliveries = declareCollection<DeliveryDoc>("webhook_deliveries");

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    makeIndexes(keys(db), [
      { key: { ownerId: 1, _id: 1 } },
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]),
    makeIndexes(endpoints(db), [
      { key: { buildingIds: 1 } },
      { key: { ownerId: 1 } },
      { key: { "secretBy.userId": 1 }, sparse: true },
    ]),
    makeIndexes(deliveries(db), [
      { key: { endpointId: 1, _id: 1 } },
      { key: { endpointId: 1, eventId: 1 }, unique: true },
      { key: { status: 1, _id: -1 }, partialFilterExpression: { status: "failed" } },
      { key: { person: 1 }, partialFilterExpression: { person: { $exists: true } } },
      { key: { createdAt: 1 }, expireAfterSeconds: DELIVERY_RETENTION_DAYS * 24 * 3_600 },
    ]),
  ]);
}

export const findKey = (db: Db, id: string) => keys(db).findOne({ _id: id });

/**
 * Loads a webhook endpoint for a user.
 * @throws NotFoundError if the endpoint does not exist, or the user does not manage all of its buildings
 */
export async function findEndpoint(
  db: Db,
  id: string,
  actor: Actor,
): Promise<EndpointDoc> {
  const endpoint = await endpoints(db).findOne({ _id: id });
  if (!endpoint || !managesAll(actor, endpoint.buildingIds))
    throw new NotFoundError("The webhook endpoint");
  return endpoint;
}

/**
 * Disables an active webhook endpoint, and publishes an event about it. Pending delivery jobs check the status before
 * they send, so they need not be cancelled.
 */
export async function disableEndpoint(
  tx: Tx<"integrations">,
  id: string,
  reason: DisabledBecause,
): Promise<void> {
  const change = {
    $set: { status: "disabled", disabledBecause: reason, updatedAt: tx.now },
    $inc: { version: 1 },
  } as const;
  const endpoint = await endpoints(tx).findOneAndUpdate(
    { _id: id, status: "active" },
    change,
  );
  if (!endpoint) return;
  const { buildingIds, ownerId, version, url } = endpoint;
  // The event contains only the host, because the rest of the URL may contain a secret.
  const payload = {
    endpointId: id,
    buildingIds,
    ownerId,
    reason,
    host: new URL(url).host,
  };
  tx.publish("webhook_endpoint.disabled", payload, {
    aggregateId: id,
    aggregateVersion: version,
  });
}

export async function disableEndpoints(
  tx: Tx<"integrations">,
  filter: Filter<EndpointDoc>,
  reason: DisabledBecause,
): Promise<void> {
  const matchingEndpoints = await endpoints(tx).find(filter).toArray();
  for (const { _id } of matchingEndpoints) await disableEndpoint(tx, _id, reason);
}
