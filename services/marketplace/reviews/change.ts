/** Publishes reviews and updates the provider's average. */
import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { type MarketTx, reviews } from "../repository.ts";
import { show } from "./model.ts";
import { refreshStars } from "./stars.ts";

const KIND = "reviews";

interface Data {
  jobId: string;
}

/** Both reviews become visible together. */
export async function showReviews(tx: MarketTx, jobId: string): Promise<void> {
  for (const before of await reviews(tx).find({ jobId, status: "waiting" }).toArray()) {
    const after = show(before, tx.now);
    await overwrite(tx, reviews, after);
    if (after.status === "shown" && after.side === "customer")
      await refreshStars(tx, after.providerId);
  }
}

/** The time after which a single review becomes visible. */
export const revealAt = (jobId: string, dueAt: Date) => ({
  kind: KIND,
  key: jobId,
  data: { jobId },
  dueAt,
});

export const reviewsDue: JobKind<"marketplace", Data> = {
  kind: KIND,
  run:
    async ({ data }) =>
    (tx) =>
      showReviews(tx, data.jobId),
  ...untilDone,
};
