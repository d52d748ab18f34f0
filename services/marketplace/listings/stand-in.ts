import type { Db } from "mongodb";
import type { ProviderDoc } from "../providers/provider.ts";
import { providers, quotes } from "../repository.ts";
import { type ListingDoc, newListing } from "./model.ts";

/**
 * Every quote names a listing, which programs may read. A request without one names this closed listing. It has the
 * provider's id and is not stored.
 */
export function standInListing(provider: ProviderDoc, currency: string): ListingDoc {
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

/** @returns null unless a quote names it */
export async function findStandIn(db: Db, id: string): Promise<ListingDoc | null> {
  const quote = await quotes(db).findOne({ providerId: id, listingId: id });
  const provider = await providers(db).findOne({ _id: id });
  return quote && provider && standInListing(provider, quote.currency);
}
