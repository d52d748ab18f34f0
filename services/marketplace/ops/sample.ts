/** Updates the marketplace's gauges once a minute, from counts in the database. */
import type { Backbone } from "#backbone";
import { jobStates, quoteStates } from "../states.ts";
import { loadStatistics } from "./statistics.ts";

/** How often the gauges are updated. They need database counts, so they are sampled less often than most metrics. */
const SAMPLE_INTERVAL_MS = 60_000;

export async function startMetricSampling({
  metrics,
  clock,
  database,
}: Backbone): Promise<void> {
  const db = database("marketplace");
  metrics.sampleEvery(SAMPLE_INTERVAL_MS, async () => {
    const { quotes, jobs, stuckJobs, firstOfferSeconds } = await loadStatistics(
      db,
      clock(),
    );
    const getCount = (
      counts: readonly { status: string; count: number }[],
      status: string,
    ): number => counts.find((entry) => entry.status === status)?.count ?? 0;
    // Every possible status is set, so that a gauge drops to 0 when its status has no documents left.
    for (const status of Object.keys(quoteStates.steps))
      metrics.set("marketplace.quotes", getCount(quotes, status), { status });
    for (const status of Object.keys(jobStates.steps))
      metrics.set("marketplace.jobs", getCount(jobs, status), { status });
    metrics.set("marketplace.jobs.stuck", stuckJobs, {});
    metrics.set("marketplace.first.offer.seconds", firstOfferSeconds ?? 0, {});
  });
}
