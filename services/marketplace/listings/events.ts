/** Functions that build the events of listings and add them to the transaction's outbox. */

import { viewRating } from "../providers/model.ts";
import type { MarketTx } from "../repository.ts";
import type { ListingDoc } from "./model.ts";

/**
 * Publishes `service.listing_created` when a listing first becomes available, and `service.listing_updated` for every
 * later change. Publishes nothing for a listing that has never been available, which has `told: false`.
 * @param before the listing before the change, or null if the listing is new
 */
export function publishListing(
  tx: MarketTx,
  before: ListingDoc | null,
  after: ListingDoc,
): void {
  if (!after.told) return;
  const {
    _id: listingId,
    providerId,
    providerName,
    userId,
    title,
    description,
    openIn,
    version,
  } = after;
  const { category, priceFrom, currency, status, everIn, revision, stars } = after;
  const text = { title, description, revision };
  const listingFields = {
    listingId,
    providerId,
    providerName,
    userId,
    ...text,
    category,
    priceFrom,
    currency,
    rating: viewRating(stars),
  };
  const aggregate = { aggregateId: listingId, aggregateVersion: version };
  if (!before?.told) {
    tx.publish(
      "service.listing_created",
      { ...listingFields, buildingIds: openIn, version },
      aggregate,
    );
    return;
  }
  const formerBuildingIds = everIn.filter((id) => !openIn.includes(id));
  const buildingFields = { buildingIds: openIn, formerBuildingIds };
  tx.publish(
    "service.listing_updated",
    { ...listingFields, ...buildingFields, status, version },
    aggregate,
  );
}

export function publishVisibility(
  tx: MarketTx,
  after: ListingDoc,
  actorId: string,
): void {
  const {
    _id: listingId,
    providerId,
    userId,
    title,
    buildingIds,
    hidden,
    version,
  } = after;
  const statusChange = hidden
    ? ({ from: "visible", to: "hidden" } as const)
    : ({ from: "hidden", to: "visible" } as const);
  tx.publish(
    "listing.status_changed",
    {
      listingId,
      providerId,
      userId,
      title,
      buildingIds,
      ...statusChange,
      actorId,
      version,
    },
    { aggregateId: listingId, aggregateVersion: version },
  );
}
