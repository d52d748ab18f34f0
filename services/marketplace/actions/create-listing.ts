import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { resolveListingCurrency } from "../listings/currency.ts";
import { TooManyListingsError } from "../listings/errors.ts";
import { publishListing } from "../listings/events.ts";
import { newListing, viewListing } from "../listings/model.ts";
import { loadOwnProvider, loadOwnProviderInTx } from "../providers/change.ts";
import { listings } from "../repository.ts";

/**
 * The maximum number of listings per provider, not counting closed listings. A change of the provider updates all these
 * listings in one transaction, so their number must be limited.
 */
const MAX_LISTINGS = 50;

export const createListing = implement(
  "marketplace.createListing",
  async ({ params, actor, store, call }) => {
    const { status = "published", ...listingParams } = params;
    const { buildingIds = (await loadOwnProvider(store.db, actor)).admittedIds } =
      listingParams;
    const currency = await resolveListingCurrency(
      store.db,
      call,
      buildingIds,
      listingParams.currency,
    );
    return store.inTransaction(async (tx) => {
      const provider = await loadOwnProviderInTx(tx, actor);
      const isBelowLimit = await canAddWithinLimit(tx, {
        collection: listings,
        per: { providerId: provider._id },
        where: { status: { $ne: "closed" } },
        most: MAX_LISTINGS,
      });
      if (!isBelowLimit) throw new TooManyListingsError(MAX_LISTINGS);
      const listing = newListing(
        newId(),
        provider,
        { ...listingParams, buildingIds, currency },
        status,
        tx.now,
      );
      listings(tx).later.insertOne(listing);
      publishListing(tx, null, listing);
      return viewListing(listing, actor);
    });
  },
);
