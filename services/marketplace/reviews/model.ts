/** Each side writes one review, and can't see the other's before that. */
import type { Static } from "typebox";
import { DAY_MS, later } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { JobDoc } from "../jobs/model.ts";
import type { Side } from "../quotes/model.ts";
import { ReviewTooEarlyError } from "./errors.ts";
import { ReviewSchema, type ReviewStatusSchema } from "./schemas.ts";

export interface ReviewDoc extends ResourceDoc {
  jobId: string;
  providerId: string;
  buildingId: string;
  side: Side;
  authorId: string | null;
  stars: number;
  text: string | null;
  status: Static<typeof ReviewStatusSchema>;
  shownAt: Date | null;
  /** AI moderation doubts it, so it is hidden. */
  flagged: boolean;
}

/** Days after which a review becomes visible without the other one. */
const BLIND_DAYS = 7;

/** @throws ReviewTooEarlyError */
export function newReview(
  id: string,
  job: JobDoc,
  side: Side,
  { stars, text }: { stars: number; text?: string },
  now: Date,
): ReviewDoc {
  if (job.status !== "completed") throw new ReviewTooEarlyError();
  const authorId = side === "customer" ? job.customerId : job.providerUserId;
  return {
    _id: id,
    jobId: job._id,
    providerId: job.providerId,
    buildingId: job.buildingId,
    side,
    authorId,
    stars,
    text: text ?? null,
    status: "waiting",
    shownAt: null,
    flagged: false,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/** The time after which a single review becomes visible. */
export const blindUntil = ({
  completedAt,
  updatedAt,
}: Pick<JobDoc, "completedAt" | "updatedAt">): Date =>
  later(completedAt ?? updatedAt, BLIND_DAYS * DAY_MS);

/** Reviews doubted by AI stay hidden. */
export const show = (review: ReviewDoc, now: Date): ReviewDoc =>
  review.status !== "waiting"
    ? review
    : revise(review, now, {
        status: review.flagged ? "hidden" : "shown",
        shownAt: review.flagged ? null : now,
      });

/** Hides a review that AI doubts until a manager decides. */
export const doubt = (review: ReviewDoc, now: Date): ReviewDoc =>
  revise(review, now, {
    flagged: true,
    status: review.status === "shown" ? "hidden" : review.status,
  });

/** A review that waits for the other side continues to wait. */
export function approve(review: ReviewDoc, now: Date): ReviewDoc {
  if (!review.flagged) return review;
  const shown = review.status === "hidden" && {
    status: "shown" as const,
    shownAt: review.shownAt ?? now,
  };
  return revise(review, now, { flagged: false, ...shown });
}

export const canSee = (review: ReviewDoc, actor: Actor): boolean =>
  review.authorId === actor.userId || review.status === "shown";

export const viewReview = viewOf(ReviewSchema);
