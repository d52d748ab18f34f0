import { implement } from "#shared/domain/implement";
import { canSee, viewListing } from "../listings/model.ts";
import { coversOf } from "../listings/photos.ts";
import { findVisible, LISTING } from "../repository.ts";

export const getListing = implement(
  "marketplace.getListing",
  async ({ params, actor, store: { db }, now }) => {
    const listing = await findVisible(db, LISTING, params.id, (one) =>
      canSee(one, actor),
    );
    const cover = await coversOf(db, now, [params.id]);
    return { ...viewListing(listing, actor), coverUrl: cover(params.id) };
  },
);
