import type { HandlersOf } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { publishListing, publishVisibility } from "../listings/events.ts";
import { hideFlaggedListing } from "../listings/model.ts";
import { listings, type MarketTx, providers, reviews } from "../repository.ts";
import { publishReviewVisibility } from "../reviews/events.ts";
import { flagReview } from "../reviews/model.ts";
import { recomputeRating } from "../reviews/stars.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";

async function hideListing(tx: MarketTx, _id: string, revision: number): Promise<void> {
  const before = await listings(tx).findOne({ _id });
  const provider = before && (await providers(tx).findOne({ _id: before.providerId }));
  const after = provider && hideFlaggedListing(before, provider, revision, tx.now);
  if (!after) return;
  await overwrite(tx, listings, after);
  publishListing(tx, before, after);
  publishVisibility(tx, after, SYSTEM_ACTOR_ID);
}

async function hideReview(tx: MarketTx, _id: string): Promise<void> {
  const before = await reviews(tx).findOne({ _id });
  if (!before || before.flagged) return;
  const after = flagReview(before, tx.now);
  await overwrite(tx, reviews, after);
  await publishReviewVisibility(tx, after, SYSTEM_ACTOR_ID);
  if (before.status === "shown") await recomputeRating(tx, before.providerId);
}

export const onModerationResult = {
  /**
   * Hides a listing or review that AI moderation has flagged, until a manager approves it. An `advisory` result is only
   * a recommendation, so it hides nothing.
   */
  "ai.moderation_result": {
    when: ({ flagged, advisory }) => flagged && !advisory,
    handle: async ({ payload }, tx) => {
      const { subject, revision } = payload;
      if (subject.type === "listing") await hideListing(tx, subject.id, revision);
      if (subject.type === "review") await hideReview(tx, subject.id);
    },
    lingerMs: 100,
  },
} satisfies HandlersOf<"marketplace">;
