/** Actions with which a manager approves a listing or review that AI moderation has hidden. */

import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { publishListing, publishVisibility } from "../listings/events.ts";
import { approve, canModerate, viewListing } from "../listings/model.ts";
import { ProviderElsewhereError } from "../providers/errors.ts";
import {
  LISTING,
  listings,
  loadForChange,
  providers,
  REVIEW,
  reviews,
} from "../repository.ts";
import { publishReviewVisibility } from "../reviews/events.ts";
import { clearReviewFlag, viewReview } from "../reviews/model.ts";
import { recomputeRating } from "../reviews/stars.ts";

export const approveListing = implement(
  "marketplace.approveListing",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const before = await loadForChange(
        tx,
        LISTING,
        { id, actor, ifMatch },
        canModerate,
      );
      const provider = await providers(tx).findOne({ _id: before.providerId });
      if (!provider || !before.hidden) return viewListing(before, actor);
      // An approval makes the listing visible in all its buildings, so the caller must manage all of them.
      if (!before.buildingIds.every((buildingId) => isManagerOf(actor, buildingId)))
        throw new ProviderElsewhereError();
      const after = approve(before, provider, tx.now);
      await overwrite(tx, listings, after);
      publishListing(tx, before, after);
      publishVisibility(tx, after, actor.userId);
      return viewListing(after, actor);
    }),
);

export const approveReview = implement(
  "marketplace.approveReview",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const isManager = ({ buildingId }: { buildingId: string }) =>
        isManagerOf(actor, buildingId);
      const before = await loadForChange(tx, REVIEW, { id, actor, ifMatch }, isManager);
      const after = clearReviewFlag(before, tx.now);
      if (after === before) return viewReview(before);
      await overwrite(tx, reviews, after);
      await publishReviewVisibility(tx, after, actor.userId);
      await recomputeRating(tx, after.providerId);
      return viewReview(after);
    }),
);
