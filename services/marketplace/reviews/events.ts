/** Functions that build the events of reviews and add them to the transaction's outbox. */
import type { JobDoc } from "../jobs/model.ts";
import { jobs, type MarketTx } from "../repository.ts";
import type { ReviewDoc } from "./model.ts";

export function publishReview(
  tx: MarketTx,
  review: ReviewDoc,
  job: JobDoc,
  authorId: string,
): void {
  const {
    _id: reviewId,
    jobId,
    providerId,
    buildingId,
    side,
    stars,
    text,
    version,
  } = review;
  const otherId = side === "customer" ? job.providerUserId : job.customerId;
  const reviewFields = {
    reviewId,
    jobId,
    providerId,
    buildingId,
    authorId,
    side,
    otherId,
    title: job.title,
    startsAt: job.from.toISOString(),
  };
  const textFields = { stars, body: text ?? "", version };
  tx.publish(
    "review.created",
    { ...reviewFields, ...textFields },
    { aggregateId: reviewId, aggregateVersion: version },
  );
}

/**
 * Publishes `review.status_changed` after AI moderation has hidden a review, or a manager has approved it. The managers
 * learn from this event that a hidden review needs their decision.
 */
export async function publishReviewVisibility(
  tx: MarketTx,
  { _id: reviewId, jobId, providerId, buildingId, authorId, flagged, version }: ReviewDoc,
  actorId: string,
): Promise<void> {
  const job = await jobs(tx).findOne({ _id: jobId });
  const reviewFields = { reviewId, jobId, providerId, buildingId, authorId };
  const statusChange = flagged
    ? ({ from: "visible", to: "hidden" } as const)
    : ({ from: "hidden", to: "visible" } as const);
  tx.publish(
    "review.status_changed",
    { ...reviewFields, ...statusChange, title: job?.title ?? "", actorId, version },
    { aggregateId: reviewId, aggregateVersion: version },
  );
}
