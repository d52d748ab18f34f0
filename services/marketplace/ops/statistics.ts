/** Computes the marketplace's statistics for the operators' API and for the metrics. */
import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt } from "#backbone/basics";
import type { JobStatus } from "../jobs/model.ts";
import type { QuoteDoc, QuoteStatus } from "../quotes/model.ts";
import { JOBS, jobs, QUOTES, quotes } from "../repository.ts";
import { buildOverdueFilter } from "./overdue.ts";

const SAMPLE_DAYS = 30;
/** The maximum number of recent quotes from which the median time to the first offer is computed. */
const MAX_SAMPLED_QUOTES = 1_000;

const countByStatus = async <S extends string>(
  db: Db,
  collection: string,
): Promise<{ status: S; count: number }[]> => {
  const pipeline = [
    // Sorting by status first lets MongoDB count from the status index, without reading the documents.
    { $sort: { status: 1 } },
    { $group: { _id: "$status", count: { $sum: 1 } } },
    { $sort: { _id: 1 } },
  ];
  const rows = await db
    .collection(collection)
    .aggregate<{ _id: S; count: number }>(pipeline)
    .toArray();
  return rows.map(({ _id, count }) => ({ status: _id, count }));
};

/** Returns the median of the values, or null if the list is empty. */
function computeMedian(values: readonly number[]): number | null {
  const sortedValues = [...values].sort((a, b) => a - b);
  return sortedValues[Math.floor(sortedValues.length / 2)] ?? null;
}

/**
 * Returns the median number of seconds from a request to its first offer, for up to 1,000 quotes of the last 30 days.
 * Returns null if no quote of these days has an offer.
 */
async function loadMedianSecondsToOffer(db: Db, now: Date): Promise<number | null> {
  const firstId = firstIdAt(earlier(now, SAMPLE_DAYS * DAY_MS));
  const answeredQuotes = await quotes(db)
    .find({ _id: { $gte: firstId }, "offers.0": { $exists: true } })
    .project<Pick<QuoteDoc, "createdAt" | "offers">>({
      createdAt: 1,
      offers: { $slice: 1 },
    })
    .sort({ _id: -1 })
    .limit(MAX_SAMPLED_QUOTES)
    .toArray();
  const waitSeconds = answeredQuotes.flatMap(({ createdAt, offers: [firstOffer] }) =>
    firstOffer
      ? [Math.round((firstOffer.createdAt.getTime() - createdAt.getTime()) / 1_000)]
      : [],
  );
  return computeMedian(waitSeconds);
}

export async function loadStatistics(db: Db, now: Date) {
  const [quotes, jobCounts, stuckJobs, firstOfferSeconds] = await Promise.all([
    countByStatus<QuoteStatus>(db, QUOTES),
    countByStatus<JobStatus>(db, JOBS),
    jobs(db).countDocuments(buildOverdueFilter(now)),
    loadMedianSecondsToOffer(db, now),
  ]);
  return { quotes, jobs: jobCounts, stuckJobs, firstOfferSeconds };
}
