/** Updates the marketplace's metrics. */
import type { Backbone } from "#backbone";
import { jobStates, quoteStates } from "../states.ts";
import { figuresOf } from "./figures.ts";

/** Counting is more expensive than most metrics, so it is done less often. */
const EVERY_MS = 60_000;

export async function sampleMarketplace({
  metrics,
  clock,
  database,
}: Backbone): Promise<void> {
  const db = database("marketplace");
  metrics.sampleEvery(EVERY_MS, async () => {
    const { quotes, jobs, stuckJobs, firstOfferSeconds } = await figuresOf(db, clock());
    const countIn = (
      counts: readonly { status: string; count: number }[],
      status: string,
    ): number => counts.find((one) => one.status === status)?.count ?? 0;
    // Includes statuses whose count has dropped to 0.
    for (const status of Object.keys(quoteStates.steps))
      metrics.set("marketplace.quotes", countIn(quotes, status), { status });
    for (const status of Object.keys(jobStates.steps))
      metrics.set("marketplace.jobs", countIn(jobs, status), { status });
    metrics.set("marketplace.jobs.stuck", stuckJobs, {});
    metrics.set("marketplace.first.offer.seconds", firstOfferSeconds ?? 0, {});
  });
}
