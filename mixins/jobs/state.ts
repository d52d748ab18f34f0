/** Statistics about a service's jobs by kind, for operators. */

import type { Db } from "mongodb";
import { libraryCollection } from "../mongo/library-collection.ts";
import { readKindsOfOtherServices, toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import { FAILED_JOBS } from "./failed-jobs.ts";
import { listLeftovers, type StoredSchedule } from "./stored-schedules.ts";

export interface JobsOfKind {
  kind: string;
  /** Timers that are not due yet. */
  later: number;
  /** Due, but not started. */
  due: number;
  running: number;
  /** Jobs that have failed at least once, whatever their state. */
  failing: number;
  /** Jobs that were given up, and wait for an operator. */
  failed?: number;
  /** Earliest due time of a job that is not running. */
  nextAt: Date | null;
  lastError: JobDoc["lastError"];
  /** Only for a kind with `repeat`. */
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

const IS_RUNNING = { $gt: ["$leasedUntil", "$$NOW"] };
const counted = (condition: object) => ({ $sum: { $cond: [condition, 1, 0] } });

/** @param now the domain's clock; leases use the server's */
export async function jobsState(
  db: Db,
  service: string,
  now: Date,
  schedules: readonly StoredSchedule[] = [],
): Promise<JobsOfKind[]> {
  const isDue = { $lte: ["$dueAt", now] };
  const found = await libraryCollection<JobDoc>(db, JOBS)
    .aggregate<JobsOfKind & { _id: string }>([
      {
        $match: {
          kind: { $nin: await readKindsOfOtherServices(db, service) },
          _id: { $nin: listLeftovers(schedules) },
        },
      },
      {
        $group: {
          _id: "$kind",
          later: counted({ $not: [{ $or: [isDue, IS_RUNNING] }] }),
          due: counted({ $and: [isDue, { $not: [IS_RUNNING] }] }),
          running: counted(IS_RUNNING),
          failing: counted({ $ne: [{ $ifNull: ["$lastError", null] }, null] }),
          nextAt: { $min: { $cond: [IS_RUNNING, null, "$dueAt"] } },
          // $max compares documents by their first field, so this finds the latest error.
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
    found.map(({ _id, ...state }) => [_id, { ...state, kind: _id, failed: 0 }]),
  );
  const givenUp = libraryCollection(db, FAILED_JOBS).aggregate<{
    _id: string;
    count: number;
  }>([{ $match: { status: "open", service } }, { $sortByCount: "$kind" }]);
  for await (const { _id, count } of givenUp) {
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
