/** Publishes events of providers, and updates their listings. */

import { isDeepStrictEqual } from "node:util";
import { aggregateOf } from "#shared/fields";
import { overwrite, save } from "#shared/mongo/save";
import { publishListing } from "../listings/events.ts";
import { placed } from "../listings/model.ts";
import { listings, type MarketTx, providers } from "../repository.ts";
import { viewRating, worksIn } from "./model.ts";
import { objectionIn } from "./objections.ts";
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

/** Saves a provider with all consequences. */
export async function saveProvider(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): Promise<void> {
  if (after === before) return;
  await overwrite(tx, providers, after);
  const { _id: providerId, userId, name, version } = after;
  const buildingIds = worksIn(after);
  const formerBuildingIds = after.everIds.filter((id) => !buildingIds.includes(id));
  const { description, categories, status } = after;
  const about = {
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
    { ...about, buildingIds, formerBuildingIds, actorId, version },
    aggregateOf(after),
  );
  if (after.status !== before.status) publishStep(tx, before, after, actorId);
  else publishAdmission(tx, before, after, actorId);
  await placeListings(tx, after);
}

function publishStep(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): void {
  const { _id: providerId, userId, name, reason, version, buildingIds, status } = after;
  const steps = { from: before.status, to: status };
  tx.publish(
    "provider.status_changed",
    { providerId, userId, name, buildingIds, ...steps, reason, actorId, version },
    aggregateOf(after),
  );
  if (status !== "verified" || userId === null) return;
  tx.publish(
    "provider.verified",
    { providerId, userId, buildingIds: worksIn(after), actorId, version },
    aggregateOf(after),
  );
}

function publishAdmission(
  tx: MarketTx,
  before: ProviderDoc,
  after: ProviderDoc,
  actorId: string,
): void {
  const onlyIn = ({ objections = [] }: ProviderDoc, other: ProviderDoc) =>
    objections.filter(({ buildingId }) => !objectionIn(other, buildingId));
  const [raised, lifted] = [onlyIn(after, before), onlyIn(before, after)];
  const buildingIds = [...raised, ...lifted].map(({ buildingId }) => buildingId);
  if (buildingIds.length === 0) return;
  const { status: to = "verified", reason = null } = raised[0] ?? {};
  const { _id: providerId, userId, version } = after;
  tx.publish(
    "admission.status_changed",
    { providerId, userId, buildingIds, to, reason, actorId, version },
    aggregateOf(after),
  );
}

/** The availability and provider name of listings follow their provider. */
async function placeListings(tx: MarketTx, provider: ProviderDoc): Promise<void> {
  const own = { providerId: provider._id, status: { $ne: "closed" as const } };
  for (const listing of await listings(tx).find(own).toArray()) {
    const moved = placed(listing, provider);
    if (isDeepStrictEqual(moved, listing)) continue;
    const after = await save(tx, listings, listing, moved);
    publishListing(tx, listing, after);
  }
}
