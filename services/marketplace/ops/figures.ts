/** Marketplace figures for operators and metrics. */
import type { Db } from "mongodb";
import { DAY_MS, earlier, firstIdAt } from "#backbone/basics";
import type { JobStatus } from "../jobs/model.ts";
import type { QuoteDoc, QuoteStatus } from "../quotes/model.ts";
import { JOBS, jobs, QUOTES, quotes } from "../repository.ts";
import { overdueAt } from "./overdue.ts";

const OFFER_DAYS = 30;
/** Number of recent quotes used for the time to the first offer. */
const SAMPLE = 1_000;

const countBy = async <S extends string>(
  db: Db,
  collection: string,
): Promise<{ status: S; count: number }[]> => {
  const steps = [
    // Makes MongoDB count in an index.
    { $sort: { status: 1 } },
    { $group: { _id: "$status", count: { $sum: 1 } } },
    { $sort: { _id: 1 } },
  ];
  const found = await db
    .collection(collection)
    .aggregate<{ _id: S; count: number }>(steps)
    .toArray();
  return found.map(({ _id, count }) => ({ status: _id, count }));
};

/** null: there are no values. */
function medianOf(values: readonly number[]): number | null {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? null;
}

/** For quotes of the last 30 days that have an offer. */
async function secondsToOffer(db: Db, now: Date): Promise<number | null> {
  const since = firstIdAt(earlier(now, OFFER_DAYS * DAY_MS));
  const answered = await quotes(db)
    .find({ _id: { $gte: since }, "offers.0": { $exists: true } })
    .project<Pick<QuoteDoc, "createdAt" | "offers">>({
      createdAt: 1,
      offers: { $slice: 1 },
    })
    .sort({ _id: -1 })
    .limit(SAMPLE)
    .toArray();
  const waits = answered.flatMap(({ createdAt, offers: [first] }) =>
    first ? [Math.round((first.createdAt.getTime() - createdAt.getTime()) / 1_000)] : [],
  );
  return medianOf(waits);
}

export async function figuresOf(db: Db, now: Date) {
  const [quotes, jobCounts, stuckJobs, firstOfferSeconds] = await Promise.all([
    countBy<QuoteStatus>(db, QUOTES),
    countBy<JobStatus>(db, JOBS),
    jobs(db).countDocuments(overdueAt(now)),
    secondsToOffer(db, now),
  ]);
  return { quotes, jobs: jobCounts, stuckJobs, firstOfferSeconds };
}
