import type { Filter } from "mongodb";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { canSee as canSeeJob } from "../jobs/model.ts";
import { canSee as canSeeProvider } from "../providers/model.ts";
import { sideOf } from "../quotes/model.ts";
import { findVisible, JOB, PROVIDER, reviews } from "../repository.ts";
import { type ReviewDoc, viewReview } from "../reviews/model.ts";

export const listJobReviews = implement(
  "marketplace.listJobReviews",
  async ({ params, actor, store: { db } }) => {
    const { id: jobId } = params;
    const job = await findVisible(db, JOB, jobId, (doc) => canSeeJob(doc, actor));
    const side = sideOf(job, actor);
    const visible = {
      jobId,
      $or: [{ status: "shown" as const }, ...(side ? [{ side }] : [])],
    };
    return findPage(reviews(db), visible, params, viewReview);
  },
);

export const listProviderReviews = implement(
  "marketplace.listProviderReviews",
  async ({ params, actor, store: { db } }) => {
    const { id: providerId, hidden = false } = params;
    const provider = await findVisible(db, PROVIDER, providerId, (doc) =>
      canSeeProvider(doc, actor),
    );
    const managed = provider.everIds.filter((id) => isManagerOf(actor, id));
    const wanted: Filter<ReviewDoc> = hidden
      ? { flagged: true, buildingId: { $in: managed } }
      : { side: "customer", status: "shown" };
    return findPage(reviews(db), { providerId, ...wanted }, params, viewReview);
  },
);
