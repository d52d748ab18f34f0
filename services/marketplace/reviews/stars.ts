import { revise } from "#shared/revise";
import { saveProvider } from "../providers/events.ts";
import { type MarketTx, providers, reviews } from "../repository.ts";
import { SYSTEM } from "../system.ts";

/** Recalculated from the published reviews, so that none is counted twice. */
export async function refreshStars(tx: MarketTx, providerId: string): Promise<void> {
  const before = await providers(tx).findOne({ _id: providerId });
  if (!before) return;
  const shown = await reviews(tx)
    .find({ providerId, side: "customer", status: "shown" }, { projection: { stars: 1 } })
    .toArray();
  const stars = {
    count: shown.length,
    sum: shown.reduce((sum, review) => sum + review.stars, 0),
  };
  await saveProvider(tx, before, revise(before, tx.now, { stars }), SYSTEM);
}
