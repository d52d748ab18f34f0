/** Makes the reviews of a job visible, and updates the provider's average rating. */
import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { type MarketTx, reviews } from "../repository.ts";
import { reveal } from "./model.ts";
import { recomputeRating } from "./stars.ts";

const REVEAL_REVIEWS_JOB = "reviews";

interface TimerData {
  jobId: string;
}

/**
 * Makes the job's waiting reviews visible in one transaction, so that neither side can react to the other's review. A
 * review that AI moderation has flagged stays hidden.
 */
export async function revealReviews(tx: MarketTx, jobId: string): Promise<void> {
  for (const before of await reviews(tx).find({ jobId, status: "waiting" }).toArray()) {
    const after = reveal(before, tx.now);
    await overwrite(tx, reviews, after);
    if (after.status === "shown" && after.side === "customer")
      await recomputeRating(tx, after.providerId);
  }
}

/** Builds the background job that makes a review visible at `dueAt`, in case the other side writes no review. */
export const buildRevealJob = (jobId: string, dueAt: Date) => ({
  kind: REVEAL_REVIEWS_JOB,
  key: jobId,
  data: { jobId },
  dueAt,
});

export const revealReviewsJob: JobKind<"marketplace", TimerData> = {
  kind: REVEAL_REVIEWS_JOB,
  run:
    async ({ data }) =>
    (tx) =>
      revealReviews(tx, data.jobId),
  ...untilDone,
};
