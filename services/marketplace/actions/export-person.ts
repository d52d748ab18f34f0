import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type JobDoc, viewJob } from "../jobs/model.ts";
import { type ListingDoc, viewListing } from "../listings/model.ts";
import { viewProvider } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { type QuoteDoc, sideOf, viewQuote } from "../quotes/model.ts";
import { JOBS, LISTINGS, PROVIDERS, QUOTES, REVIEWS } from "../repository.ts";
import { type ReviewDoc, viewReview } from "../reviews/model.ts";

export const exportPerson = implement(
  "marketplace.exportPerson",
  async ({ params: { userId }, store: { db }, call }) => {
    const ofTheirs = { $or: [{ customerId: userId }, { providerUserId: userId }] };
    const [provider, listings, quotes, jobs, reviews] = await Promise.all([
      db.collection<ProviderDoc>(PROVIDERS).findOne({ userId }),
      db.collection<ListingDoc>(LISTINGS).find({ userId }).sort({ _id: 1 }).toArray(),
      db.collection<QuoteDoc>(QUOTES).find(ofTheirs).sort({ _id: 1 }).toArray(),
      db.collection<JobDoc>(JOBS).find(ofTheirs).sort({ _id: 1 }).toArray(),
      db
        .collection<ReviewDoc>(REVIEWS)
        .find({ authorId: userId })
        .sort({ _id: 1 })
        .toArray(),
    ]);
    // The person's own view. The orders that they have placed for a building are part of it while they act for it.
    const own: Actor = { userId, sessionId: "", roles: [], memberships: [] };
    const hasOrdered = quotes.some((one) => !sideOf(one, own));
    const actor = hasOrdered ? await call("iam.getActor", { userId }) : own;
    const isTheirs = (order: QuoteDoc | JobDoc) => sideOf(order, actor) !== undefined;
    return {
      provider: provider && viewProvider(provider, own),
      listings: listings.map((one) => viewListing(one, own)),
      quotes: quotes.filter(isTheirs).map((one) => viewQuote(one, actor)),
      jobs: jobs.filter(isTheirs).map((one) => viewJob(one, actor)),
      reviews: reviews.map(viewReview),
    };
  },
);
