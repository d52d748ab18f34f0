/** Publishes events of reviews. */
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
  const about = {
    reviewId,
    jobId,
    providerId,
    buildingId,
    authorId,
    side,
    otherId,
    title: job.title,
  };
  const said = { stars, body: text ?? "", version };
  tx.publish(
    "review.created",
    { ...about, ...said },
    { aggregateId: reviewId, aggregateVersion: version },
  );
}

/** A hidden review needs a manager's decision, so its event is published too. */
export async function publishReviewVisibility(
  tx: MarketTx,
  { _id: reviewId, jobId, providerId, buildingId, authorId, flagged, version }: ReviewDoc,
  actorId: string,
): Promise<void> {
  const job = await jobs(tx).findOne({ _id: jobId });
  const about = { reviewId, jobId, providerId, buildingId, authorId };
  const steps = flagged
    ? ({ from: "visible", to: "hidden" } as const)
    : ({ from: "hidden", to: "visible" } as const);
  tx.publish(
    "review.status_changed",
    { ...about, ...steps, title: job?.title ?? "", actorId, version },
    { aggregateId: reviewId, aggregateVersion: version },
  );
}
