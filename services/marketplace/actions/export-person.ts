import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type JobDoc, viewJob } from "../jobs/model.ts";
import { viewListing } from "../listings/model.ts";
import { viewProvider } from "../providers/model.ts";
import { type QuoteDoc, sideOf, viewQuote } from "../quotes/model.ts";
import { jobs, listings, providers, quotes, reviews } from "../repository.ts";
import { viewReview } from "../reviews/model.ts";

export const exportPerson = implement(
  "marketplace.exportPerson",
  async ({ params: { userId }, store: { db }, call }) => {
    const ofTheirs = { $or: [{ customerId: userId }, { providerUserId: userId }] };
    const [provider, ownListings, ownQuotes, ownJobs, ownReviews] = await Promise.all([
      providers(db).findOne({ userId }),
      listings(db).find({ userId }).sort({ _id: 1 }).toArray(),
      quotes(db).find(ofTheirs).sort({ _id: 1 }).toArray(),
      jobs(db).find(ofTheirs).sort({ _id: 1 }).toArray(),
      reviews(db).find({ authorId: userId }).sort({ _id: 1 }).toArray(),
    ]);
    // The person's own view. The orders that they have placed for a building are part of it while they act for it.
    const own: Actor = { userId, sessionId: "", roles: [], memberships: [] };
    const hasOrdered = ownQuotes.some((one) => !sideOf(one, own));
    const actor = hasOrdered ? await call("iam.getActor", { userId }) : own;
    const isTheirs = (order: QuoteDoc | JobDoc) => sideOf(order, actor) !== undefined;
    return {
      provider: provider && viewProvider(provider, own),
      listings: ownListings.map((one) => viewListing(one, own)),
      quotes: ownQuotes.filter(isTheirs).map((one) => viewQuote(one, actor)),
      jobs: ownJobs.filter(isTheirs).map((one) => viewJob(one, actor)),
      reviews: ownReviews.map(viewReview),
    };
  },
);
