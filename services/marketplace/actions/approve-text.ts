/** A manager approves a text that AI moderation has doubted. */

import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { publishListing, publishVisibility } from "../listings/events.ts";
import { approve, isJudge, viewListing } from "../listings/model.ts";
import { ProviderElsewhereError } from "../providers/errors.ts";
import {
  LISTING,
  listings,
  providers,
  REVIEW,
  readForChange,
  reviews,
} from "../repository.ts";
import { publishReviewVisibility } from "../reviews/events.ts";
import { approve as approveText, viewReview } from "../reviews/model.ts";
import { refreshStars } from "../reviews/stars.ts";

export const approveListing = implement(
  "marketplace.approveListing",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const before = await readForChange(tx, LISTING, { id, actor, ifMatch }, isJudge);
      const provider = await providers(tx).findOne({ _id: before.providerId });
      if (!provider || !before.hidden) return viewListing(before, actor);
      // The text would appear in all of them.
      if (!before.buildingIds.every((one) => isManagerOf(actor, one)))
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
      const manages = ({ buildingId }: { buildingId: string }) =>
        isManagerOf(actor, buildingId);
      const before = await readForChange(tx, REVIEW, { id, actor, ifMatch }, manages);
      const after = approveText(before, tx.now);
      if (after === before) return viewReview(before);
      await overwrite(tx, reviews, after);
      await publishReviewVisibility(tx, after, actor.userId);
      await refreshStars(tx, after.providerId);
      return viewReview(after);
    }),
);
