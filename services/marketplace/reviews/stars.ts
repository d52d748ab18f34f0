import { revise } from "#shared/revise";
import { saveProvider } from "../providers/events.ts";
import { type MarketTx, providers, reviews } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";

/**
 * Recomputes a provider's rating from all visible customer reviews. The totals are not incremented, so that a repeated
 * call can't count a review twice.
 */
export async function recomputeRating(tx: MarketTx, providerId: string): Promise<void> {
  const before = await providers(tx).findOne({ _id: providerId });
  if (!before) return;
  const visibleReviews = await reviews(tx)
    .find({ providerId, side: "customer", status: "shown" }, { projection: { stars: 1 } })
    .toArray();
  const stars = {
    count: visibleReviews.length,
    sum: visibleReviews.reduce((sum, review) => sum + review.stars, 0),
  };
  await saveProvider(tx, before, revise(before, tx.now, { stars }), SYSTEM_ACTOR_ID);
}
