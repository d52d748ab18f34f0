import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { hasRoom } from "#shared/mongo/limits";
import { commonCurrency } from "../listings/currency.ts";
import { TooManyListingsError } from "../listings/errors.ts";
import { publishListing } from "../listings/events.ts";
import { newListing, viewListing } from "../listings/model.ts";
import { findOwn, ownProvider } from "../providers/change.ts";
import { listings } from "../repository.ts";

/** A change of the provider updates all of them at once. */
const MAX_LISTINGS = 50;

export const createListing = implement(
  "marketplace.createListing",
  async ({ params, actor, store, call }) => {
    const { status = "published", ...asked } = params;
    const { buildingIds = (await findOwn(store.db, actor)).admittedIds } = asked;
    const currency = await commonCurrency(store.db, call, buildingIds, asked.currency);
    return store.inTransaction(async (tx) => {
      const provider = await ownProvider(tx, actor);
      const fits = await hasRoom(tx, {
        collection: listings,
        per: { providerId: provider._id },
        where: { status: { $ne: "closed" } },
        most: MAX_LISTINGS,
      });
      if (!fits) throw new TooManyListingsError(MAX_LISTINGS);
      const listing = newListing(
        newId(),
        provider,
        { ...asked, buildingIds, currency },
        status,
        tx.now,
      );
      await listings(tx).insertOne(listing);
      publishListing(tx, null, listing);
      return viewListing(listing, actor);
    });
  },
);
