import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type JobDoc, viewJob } from "../jobs/model.ts";
import { type ListingDoc, viewListing } from "../listings/model.ts";
import { viewProvider } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { JOBS, LISTINGS, PROVIDERS, QUOTES, REVIEWS } from "../repository.ts";
import { type ReviewDoc, viewReview } from "../reviews/model.ts";

export const exportPerson = implement(
  "marketplace.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    // The person's own view.
    const actor: Actor = { userId, sessionId: "", roles: [], memberships: [] };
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
    return {
      provider: provider && viewProvider(provider, actor),
      listings: listings.map((one) => viewListing(one, actor)),
      quotes: quotes.map((one) => viewQuote(one, actor)),
      jobs: jobs.map((one) => viewJob(one)),
      reviews: reviews.map(viewReview),
    };
  },
);
