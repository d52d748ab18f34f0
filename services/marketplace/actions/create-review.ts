import { newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { canSee, listActorParties } from "../jobs/model.ts";
import { OtherSideError } from "../quotes/errors.ts";
import { JOB, loadForChange, reviews } from "../repository.ts";
import { buildRevealJob, revealReviews } from "../reviews/change.ts";
import { ReviewTwiceError } from "../reviews/errors.ts";
import { publishReview } from "../reviews/events.ts";
import { computeRevealTime, newReview, viewReview } from "../reviews/model.ts";

export const createReview = implement(
  "marketplace.createReview",
  async ({ params, actor, store }) => {
    const { id, ...reviewParams } = params;
    const transaction = store.inTransaction(async (tx) => {
      const job = await loadForChange(tx, JOB, { id, actor, ifMatch: undefined }, canSee);
      const side = listActorParties(job, actor).find((party) => party !== "manager");
      if (!side) throw new OtherSideError("customer");
      const review = {
        ...newReview(newId(), job, side, reviewParams, tx.now),
        authorId: actor.userId,
      };
      const existingReviews = await reviews(tx).find({ jobId: id }).toArray();
      if (existingReviews.some((existingReview) => existingReview.side === side))
        throw new ReviewTwiceError();
      await reviews(tx).insertOne(review);
      publishReview(tx, review, job, actor.userId);
      const revealTime = computeRevealTime(job);
      if (existingReviews.length > 0 || revealTime <= tx.now) await revealReviews(tx, id);
      else await tx.schedule(buildRevealJob(id, revealTime));
      return viewReview((await reviews(tx).findOne({ _id: review._id })) ?? review);
    });
    return transaction.catch((error: unknown) => {
      throw isDuplicateKey(error) ? new ReviewTwiceError() : error;
    });
  },
);
