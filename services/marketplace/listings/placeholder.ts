import type { Db } from "mongodb";
import type { ProviderDoc } from "../providers/provider.ts";
import { providers, quotes } from "../repository.ts";
import { type ListingDoc, newListing } from "./model.ts";

/**
 * Builds the placeholder listing for a quote that a manager has requested directly, without a listing. API clients
 * expect that every quote's `listingId` can be loaded. The placeholder is closed, has the provider's id, and is never
 * stored.
 */
export function buildPlaceholderListing(
  provider: ProviderDoc,
  currency: string,
): ListingDoc {
  const { _id, name: title, description, everIds: buildingIds, createdAt } = provider;
  const offering = {
    title,
    description,
    category: "other" as const,
    priceFrom: 0,
    currency,
    buildingIds,
  };
  return { ...newListing(_id, provider, offering, "draft", createdAt), status: "closed" };
}

/** Returns the placeholder listing for a provider's id, or null if no quote uses that id as its `listingId`. */
export async function findPlaceholderListing(
  db: Db,
  id: string,
): Promise<ListingDoc | null> {
  const quote = await quotes(db).findOne({ providerId: id, listingId: id });
  const provider = await providers(db).findOne({ _id: id });
  return quote && provider && buildPlaceholderListing(provider, quote.currency);
}
