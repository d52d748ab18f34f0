import type { Filter } from "mongodb";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { canSee as canSeeJob } from "../jobs/model.ts";
import { canSee as canSeeProvider } from "../providers/model.ts";
import { getActorSide } from "../quotes/model.ts";
import { findVisible, JOB, PROVIDER, reviews } from "../repository.ts";
import { type ReviewDoc, viewReview } from "../reviews/model.ts";

export const listJobReviews = implement(
  "marketplace.listJobReviews",
  async ({ params, actor, store: { db } }) => {
    const { id: jobId } = params;
    const job = await findVisible(db, JOB, jobId, (doc) => canSeeJob(doc, actor));
    const side = getActorSide(job, actor);
    const filter = {
      jobId,
      $or: [{ status: "shown" as const }, ...(side ? [{ side }] : [])],
    };
    return findPage(reviews(db), filter, params, viewReview);
  },
);

export const listProviderReviews = implement(
  "marketplace.listProviderReviews",
  async ({ params, actor, store: { db } }) => {
    const { id: providerId, hidden = false } = params;
    const provider = await findVisible(db, PROVIDER, providerId, (doc) =>
      canSeeProvider(doc, actor),
    );
    const managedIds = provider.everIds.filter((id) => isManagerOf(actor, id));
    const statusFilter: Filter<ReviewDoc> = hidden
      ? { flagged: true, buildingId: { $in: managedIds } }
      : { side: "customer", status: "shown" };
    return findPage(reviews(db), { providerId, ...statusFilter }, params, viewReview);
  },
);
