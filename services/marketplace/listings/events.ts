/** Publishes events of listings. */

import { viewRating } from "../providers/model.ts";
import type { MarketTx } from "../repository.ts";
import type { ListingDoc } from "./model.ts";

/** Publishes a listing when it first becomes available, and all later changes. @param before null: it is new */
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
  const about = {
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
      { ...about, buildingIds: openIn, version },
      aggregate,
    );
    return;
  }
  const formerBuildingIds = everIn.filter((id) => !openIn.includes(id));
  const where = { buildingIds: openIn, formerBuildingIds };
  tx.publish(
    "service.listing_updated",
    { ...about, ...where, status, version },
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
  const steps = hidden
    ? ({ from: "visible", to: "hidden" } as const)
    : ({ from: "hidden", to: "visible" } as const);
  tx.publish(
    "listing.status_changed",
    { listingId, providerId, userId, title, buildingIds, ...steps, actorId, version },
    { aggregateId: listingId, aggregateVersion: version },
  );
}
