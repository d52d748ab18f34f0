/** Saves changes of a provider, publishes their events, and updates the provider's listings to match. */

import { isDeepStrictEqual } from "node:util";
import { aggregateOf } from "#shared/fields";
import { overwrite, save } from "#shared/mongo/save";
import { publishListing } from "../listings/events.ts";
import { updateAvailability } from "../listings/model.ts";
import { listings, type MarketTx, providers } from "../repository.ts";
import { listWorkingBuildings, viewRating } from "./model.ts";
import { findObjection } from "./objections.ts";
import type { ProviderDoc } from "./provider.ts";

export function publishCreated(
  tx: MarketTx,
  provider: ProviderDoc,
  userId: string,
): void {
  const {
    _id: providerId,
    name,
    description,
    categories,
    buildingIds,
    version,
  } = provider;
  const payload = {
    providerId,
    userId,
    name,
    description,
    categories,
    buildingIds,
    version,
  };
  tx.publish("provider.created", payload, aggregateOf(provider));
}

/**
 * Saves a changed provider, publishes the events about the change, and updates the provider's listings. Does nothing if
 * `after` is the same object as `before`.
 */
export async function saveProvider(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): Promise<void> {
  if (after === before) return;
  await overwrite(tx, providers, after);
  const { _id: providerId, userId, name, version } = after;
  const buildingIds = listWorkingBuildings(after);
  const formerBuildingIds = after.everIds.filter((id) => !buildingIds.includes(id));
  const { description, categories, status } = after;
  const profileFields = {
    providerId,
    userId,
    name,
    description,
    categories,
    status,
    rating: viewRating(after.stars),
  };
  tx.publish(
    "provider.updated",
    { ...profileFields, buildingIds, formerBuildingIds, actorId, version },
    aggregateOf(after),
  );
  if (after.status !== before.status) publishStatusChange(tx, before, after, actorId);
  else publishAdmission(tx, before, after, actorId);
  await updateListings(tx, after);
}

function publishStatusChange(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): void {
  const { _id: providerId, userId, name, reason, version, buildingIds, status } = after;
  const statusChange = { from: before.status, to: status };
  tx.publish(
    "provider.status_changed",
    { providerId, userId, name, buildingIds, ...statusChange, reason, actorId, version },
    aggregateOf(after),
  );
  if (status !== "verified" || userId === null) return;
  tx.publish(
    "provider.verified",
    { providerId, userId, buildingIds: listWorkingBuildings(after), actorId, version },
    aggregateOf(after),
  );
}

function publishAdmission(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): void {
  const subtractObjections = (
    { objections = [] }: ProviderDoc,
    otherState: ProviderDoc,
  ) => objections.filter(({ buildingId }) => !findObjection(otherState, buildingId));
  const [addedObjections, liftedObjections] = [
    subtractObjections(after, before),
    subtractObjections(before, after),
  ];
  const buildingIds = [...addedObjections, ...liftedObjections].map(
    ({ buildingId }) => buildingId,
  );
  if (buildingIds.length === 0) return;
  const { status: to = "verified", reason = null } = addedObjections[0] ?? {};
  const { _id: providerId, userId, version } = after;
  tx.publish(
    "admission.status_changed",
    { providerId, userId, buildingIds, to, reason, actorId, version },
    aggregateOf(after),
  );
}

/**
 * Updates a provider's listings after the provider has changed. A listing stores the provider's name and rating, and is
 * available only where the provider may work. Closed listings are updated only when the provider's data are erased.
 */
async function updateListings(tx: MarketTx, provider: ProviderDoc): Promise<void> {
  const filter = {
    providerId: provider._id,
    ...(provider.status !== "closed" && { status: { $ne: "closed" as const } }),
  };
  for (const listing of await listings(tx).find(filter).toArray()) {
    const updatedListing = updateAvailability(listing, provider);
    if (isDeepStrictEqual(updatedListing, listing)) continue;
    const after = await save(tx, listings, listing, updatedListing);
    publishListing(tx, listing, after);
  }
}
