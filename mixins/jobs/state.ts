/** Counts a service's jobs by type and state, for operators. */

import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { readKindsOfOtherServices, toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import { FAILED_JOBS } from "./failed-jobs.ts";
import { listObsoleteJobIds, type StoredSchedule } from "./stored-schedules.ts";

export interface JobsOfKind {
  kind: string;
  /** The number of jobs that are not due yet. */
  later: number;
  /** The number of jobs that are due, but not running. */
  due: number;
  running: number;
  /**
   * The number of jobs that have failed at least once and will be retried. They are also counted in `later`, `due` or
   * `running`.
   */
  failing: number;
  /** The number of jobs that have failed permanently, and wait for an operator. */
  failed: number;
  /** The earliest due time of the jobs that are not running. */
  nextAt: Date | null;
  lastError: JobDoc["lastError"];
  /** The schedule of the job type, if it has the option `repeat`. */
  schedule?: {
    cron: string;
    timeZone: string;
    nextAt: string | null;
    lastRun: { endedAt: string; result: "done" | "failed" } | null;
  };
}

const NO_JOBS = {
  later: 0,
  due: 0,
  running: 0,
  failing: 0,
  failed: 0,
  nextAt: null,
  lastError: null,
};

export const IS_RUNNING = { $gt: ["$leasedUntil", "$$NOW"] };
const countIf = (condition: object) => ({ $sum: { $cond: [condition, 1, 0] } });

/**
 * Returns the numbers of a service's jobs for each job type, with the type's schedule if it has one.
 * @param now the application's clock, which decides whether jobs are due. Leases use MongoDB's clock instead.
 */
export async function loadJobsState(
  db: Db,
  service: string,
  now: Date,
  schedules: readonly StoredSchedule[] = [],
): Promise<JobsOfKind[]> {
  const isDue = { $lte: ["$dueAt", now] };
  const groups = await libraryCollection<JobDoc>(db, JOBS)
    .aggregate<JobsOfKind & { _id: string }>([
      {
        $match: {
          kind: { $nin: await readKindsOfOtherServices(db, service) },
          _id: { $nin: listObsoleteJobIds(schedules) },
        },
      },
      {
        $group: {
          _id: "$kind",
          later: countIf({ $not: [{ $or: [isDue, IS_RUNNING] }] }),
          due: countIf({ $and: [isDue, { $not: [IS_RUNNING] }] }),
          running: countIf(IS_RUNNING),
          failing: countIf({ $ne: [{ $ifNull: ["$lastError", null] }, null] }),
          nextAt: { $min: { $cond: [IS_RUNNING, null, "$dueAt"] } },
          // $max compares documents field by field, and `at` comes first, so this finds the latest error.
          lastError: {
            $max: {
              $cond: [
                { $eq: [{ $ifNull: ["$lastError", null] }, null] },
                null,
                {
                  at: "$lastError.at",
                  code: "$lastError.code",
                  message: "$lastError.message",
                },
              ],
            },
          },
        },
      },
      { $sort: { _id: 1 } },
    ])
    .toArray();
  const states = new Map<string, JobsOfKind>(
    groups.map(({ _id, ...state }) => [_id, { ...state, kind: _id, failed: 0 }]),
  );
  const failedCounts = libraryCollection(db, FAILED_JOBS).aggregate<{
    _id: string;
    count: number;
  }>([{ $match: { status: "open", service } }, { $sortByCount: "$kind" }]);
  for await (const { _id, count } of failedCounts) {
    const kind = toStoredKind(db, _id);
    states.set(kind, { ...(states.get(kind) ?? { ...NO_JOBS, kind }), failed: count });
  }
  for (const { _id: kind, state, cron, timeZone, nextAt, lastRun } of schedules) {
    if (state === "removed") continue;
    const schedule = {
      cron,
      timeZone,
      nextAt: nextAt?.toISOString() ?? null,
      lastRun: lastRun ? { ...lastRun, endedAt: lastRun.endedAt.toISOString() } : null,
    };
    states.set(kind, { ...(states.get(kind) ?? { ...NO_JOBS, kind }), schedule });
  }
  return [...states.values()];
}
