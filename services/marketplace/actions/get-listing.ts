import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { canSee, viewListing } from "../listings/model.ts";
import { loadCoverUrls } from "../listings/photos.ts";
import { findPlaceholderListing } from "../listings/placeholder.ts";
import { listings } from "../repository.ts";

export const getListing = implement(
  "marketplace.getListing",
  async ({ params, actor, store: { db }, now }) => {
    const listing =
      (await listings(db).findOne({ _id: params.id })) ??
      (await findPlaceholderListing(db, params.id));
    if (!listing || !canSee(listing, actor)) throw new NotFoundError("The listing");
    const getCoverUrl = await loadCoverUrls(db, now, [params.id]);
    return { ...viewListing(listing, actor), coverUrl: getCoverUrl(params.id) };
  },
);
