import { newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { canSee, partiesOf } from "../jobs/model.ts";
import { OtherSideError } from "../quotes/errors.ts";
import { JOB, readForChange, reviews } from "../repository.ts";
import { revealAt, showReviews } from "../reviews/change.ts";
import { ReviewTwiceError } from "../reviews/errors.ts";
import { publishReview } from "../reviews/events.ts";
import { blindUntil, newReview, viewReview } from "../reviews/model.ts";

export const createReview = implement(
  "marketplace.createReview",
  async ({ params, actor, store }) => {
    const { id, ...asked } = params;
    const write = store.inTransaction(async (tx) => {
      const job = await readForChange(tx, JOB, { id, actor, ifMatch: undefined }, canSee);
      const side = partiesOf(job, actor).find((party) => party !== "manager");
      if (!side) throw new OtherSideError("customer");
      const review = {
        ...newReview(newId(), job, side, asked, tx.now),
        authorId: actor.userId,
      };
      const others = await reviews(tx).find({ jobId: id }).toArray();
      if (others.some((other) => other.side === side)) throw new ReviewTwiceError();
      await reviews(tx).insertOne(review);
      publishReview(tx, review, job, actor.userId);
      const until = blindUntil(job);
      if (others.length > 0 || until <= tx.now) await showReviews(tx, id);
      else await tx.schedule(revealAt(id, until));
      return viewReview((await reviews(tx).findOne({ _id: review._id })) ?? review);
    });
    return write.catch((error: unknown) => {
      throw isDuplicateKey(error) ? new ReviewTwiceError() : error;
    });
  },
);
