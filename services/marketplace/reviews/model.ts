/**
 * The stored type and the rules of reviews. The customer and the provider can each review a completed job once. Neither
 * sees the other's review until both have written theirs, or a week has passed.
 */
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
  /** True if AI moderation has flagged the text, which keeps the review hidden until a manager approves it. */
  flagged: boolean;
}

/** This many days after a job's completion, a review becomes visible even if the other side has written no review. */
const REVEAL_AFTER_DAYS = 7;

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

/** Returns the time at which a job's review becomes visible even if the other side has written no review. */
export const computeRevealTime = ({
  completedAt,
  updatedAt,
}: Pick<JobDoc, "completedAt" | "updatedAt">): Date =>
  later(completedAt ?? updatedAt, REVEAL_AFTER_DAYS * DAY_MS);

/** Makes a waiting review visible. If AI moderation has flagged the review, it becomes `hidden` instead. */
export const reveal = (review: ReviewDoc, now: Date): ReviewDoc =>
  review.status !== "waiting"
    ? review
    : revise(review, now, {
        status: review.flagged ? "hidden" : "shown",
        shownAt: review.flagged ? null : now,
      });

/** Marks a review as flagged by AI moderation, which hides it until a manager approves it. */
export const flagReview = (review: ReviewDoc, now: Date): ReviewDoc =>
  revise(review, now, {
    flagged: true,
    status: review.status === "shown" ? "hidden" : review.status,
  });

/**
 * Clears the AI moderation's flag after a manager's approval, which makes a hidden review visible. A review that is
 * still waiting for the other side's review keeps waiting.
 */
export function clearReviewFlag(review: ReviewDoc, now: Date): ReviewDoc {
  if (!review.flagged) return review;
  const visibleFields = review.status === "hidden" && {
    status: "shown" as const,
    shownAt: review.shownAt ?? now,
  };
  return revise(review, now, { flagged: false, ...visibleFields });
}

export const canSee = (review: ReviewDoc, actor: Actor): boolean =>
  review.authorId === actor.userId || review.status === "shown";

export const viewReview = viewOf(ReviewSchema);
