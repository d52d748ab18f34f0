import { saveProvider } from "../providers/events.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { type MarketTx, PROVIDERS, REVIEWS } from "../repository.ts";
import { SYSTEM } from "../system.ts";
import type { ReviewDoc } from "./model.ts";

/** Recalculated from the published reviews, so that none is counted twice. */
export async function refreshStars(tx: MarketTx, providerId: string): Promise<void> {
  const before = await tx.collection<ProviderDoc>(PROVIDERS).findOne({ _id: providerId });
  if (!before) return;
  const shown = await tx
    .collection<ReviewDoc>(REVIEWS)
    .find({ providerId, side: "customer", status: "shown" }, { projection: { stars: 1 } })
    .toArray();
  const stars = {
    count: shown.length,
    sum: shown.reduce((sum, review) => sum + review.stars, 0),
  };
  await saveProvider(
    tx,
    before,
    { ...before, stars, version: before.version + 1, updatedAt: tx.now },
    SYSTEM,
  );
}
