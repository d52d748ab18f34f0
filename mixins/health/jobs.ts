/**
 * Judges a kind of jobs by whether its jobs end. If none does while others wait, they may just be long, so that is a warning.
 * It is a stall once the cause is certain.
 */
import type { Db } from "mongodb";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import { DAY_MS, later, MINUTE_MS } from "../util/time/clock.ts";
import { groupBy } from "../util/values/tables.ts";
import { findUnclaimed, selectServed } from "./unclaimed-jobs.ts";
import {
  type Finding,
  GROWTH_PATIENCE,
  GROWTH_WINDOW,
  type Symptom,
  type Trend,
} from "./watch.ts";

/** Twice as many as the default retries allow, so it is a job that is never given up. */
export const TOO_MANY_FAILURES = 50;

export interface JobsOfDatabase {
  db: Db;
  /** The services that have this database. */
  subject: string;
  runners: readonly RunnerReport[];
  /** A node that runs one of them does not report, so it may take and end any job. */
  hasSilentNode: boolean;
  /** The stored kinds that an operator has paused. */
  paused: readonly string[];
  /** By the domain's clock. */
  now: Date;
  leaseMs: number;
  measure: (series: string, size: number) => Trend;
}

interface Count {
  _id: { kind: string; lane: string };
  /** Due, or waiting for the end of an outage. */
  waiting: number;
  running: number;
  oldest: Date | null;
  /** The most of one job. */
  failures: number;
  /** The latest error that may say why no job ends, and when its job is due again. */
  cause: { at: Date; dueAt: Date; code: string } | null;
}

export async function findJobSymptoms(jobs: JobsOfDatabase): Promise<Finding[]> {
  const { db, subject, runners, hasSilentNode, paused, now } = jobs;
  const findings = hasSilentNode
    ? []
    : await findUnclaimed(db, subject, runners, paused, now);
  if (runners.length === 0) return [...findings, { unknown: ["jobs_failing"], subject }];
  const counts = await countJobs(db, runners, now);
  for (const [kind, own] of groupBy(counts, ({ _id }) => _id.kind)) {
    if (paused.includes(kind)) continue;
    const failures = Math.max(...own.map((one) => one.failures));
    if (failures >= TOO_MANY_FAILURES)
      findings.push(describeFailing(subject, kind, failures));
    findings.push(...judgeKind(jobs, kind, own, counts));
  }
  return findings;
}

function judgeKind(
  { subject, runners, hasSilentNode, now, leaseMs, measure }: JobsOfDatabase,
  kind: string,
  own: readonly Count[],
  all: readonly Count[],
): Symptom[] {
  const knowing = runners.filter(({ kinds }) => kinds.includes(kind));
  // Nodes before 1.4.0 do not say how many of their jobs end.
  if (hasSilentNode || knowing.some((one) => !one.ended)) return [];
  const ends = knowing.flatMap(
    (one) => one.ended?.find((its) => its.kind === kind) ?? [],
  );
  const ended = sum(ends, ({ count }) => count);
  const isOld = (time: Date): boolean => later(time, GROWTH_WINDOW * leaseMs) < now;
  const lines = own.filter((one) => one.waiting > 0);
  const waiting = sum(lines, (one) => one.waiting);
  const isGrowing = measure(`${subject} ${kind}`, waiting) === "growing";
  const isEnding = measure(`${subject} ${kind} ended`, ended) === "growing";
  if (waiting === 0) return [];
  const about = { subject, source: kind };
  const some =
    waiting === 1
      ? `A job of the kind ${kind} waits`
      : `${waiting} jobs of the kind ${kind} wait`;
  const symptoms: Symptom[] = [];
  // A job keeps its last error. That explains nothing once another job has ended, or the outage is over and jobs run.
  const cause = own.find(
    ({ cause, running }) =>
      cause &&
      ends.every(({ at }) => at <= cause.at) &&
      (cause.code === JobTimeoutError.code || running === 0 || !isOld(cause.dueAt)),
  )?.cause?.code;
  // In a pool, they also wait behind other kinds.
  const isBehindOthers = lines.some(({ _id: { lane } }) =>
    all.some(
      ({ _id, running }) =>
        running > 0 && _id.lane === lane && (_id.kind === kind || lane !== DEFAULT_LANE),
    ),
  );
  if (cause || isBehindOthers)
    symptoms.push({ ...about, marker: String(ended), ...describeWaiting(some) });
  if (cause)
    symptoms.push({ ...about, marker: String(ended), ...describeStalled(some, cause) });
  // A line that is worked off within the window is short.
  const isLong = lines.some(({ oldest }) => oldest && isOld(oldest));
  if (isGrowing && isEnding && isLong) {
    const isLimited = knowing.some(
      ({ limited }) =>
        limited?.kinds.includes(kind) ||
        lines.every(({ _id }) => limited?.lanes.includes(_id.lane)),
    );
    symptoms.push({
      ...about,
      source: `${kind} growth`,
      patience: GROWTH_PATIENCE,
      ...describeGrowth(some, isLimited),
    });
  }
  return symptoms;
}

const sum = <T>(all: readonly T[], count: (one: T) => number): number =>
  all.reduce((total, one) => total + count(one), 0);

/** By kind and lane. Distant timers are not read. */
function countJobs(
  db: Db,
  runners: readonly RunnerReport[],
  now: Date,
): Promise<Count[]> {
  const { lane, kind } = selectServed(runners);
  const dueBy = { $cond: ["$awaySince", later(now, MINUTE_MS), now] };
  const isRunning = { $gt: ["$leasedUntil", "$$NOW"] };
  const isWaiting = { $and: [{ $lte: ["$dueAt", dueBy] }, { $not: [isRunning] }] };
  const isPostponed = { $and: ["$awaySince", { $lte: ["$dueAt", dueBy] }] };
  const hasCause = {
    $or: [isPostponed, { $eq: ["$lastError.code", JobTimeoutError.code] }],
  };
  const cause = { at: "$lastError.at", dueAt: "$dueAt", code: "$lastError.code" };
  const pipeline = [
    { $match: { lane, kind, dueAt: { $lte: later(now, DAY_MS) } } },
    {
      $group: {
        _id: { kind: "$kind", lane: { $ifNull: ["$lane", DEFAULT_LANE] } },
        waiting: { $sum: { $toInt: isWaiting } },
        running: { $sum: { $toInt: isRunning } },
        oldest: { $min: { $cond: [isWaiting, "$dueAt", null] } },
        failures: { $max: { $ifNull: ["$failures", 0] } },
        cause: { $max: { $cond: [hasCause, cause, null] } },
      },
    },
  ];
  return withDeadline(MAX_TIME_MS, (deadline) =>
    ownCollection<JobDoc>(db, JOBS).aggregate<Count>(pipeline, deadline).toArray(),
  );
}

type Description = Omit<Symptom, "subject">;

const describeWaiting = (some: string): Description => ({
  code: "jobs_waiting",
  message: `${some}, and none has ended for a while`,
  remedy:
    "look under Jobs in the console: if they are just long, wait or raise the kind's concurrency; if they hang, restore what they call, and give the kind a timeoutMs",
});

const describeStalled = (some: string, code: string): Description => ({
  code: "jobs_stalled",
  patience: GROWTH_PATIENCE,
  message: `${some}, and none ends, because ${code === JobTimeoutError.code ? "they pass their time limit" : `something that they need is unavailable (${code})`}`,
  remedy: "restore what the console names under Jobs; they then continue by themselves",
});

const describeGrowth = (some: string, isLimited: boolean): Description => ({
  code: isLimited ? "jobs_waiting" : "jobs_growing",
  message: `${some}, because they arrive faster than ${isLimited ? "their rate limit allows" : "they end"}`,
  remedy: isLimited
    ? "wait, or raise the limit if the other side permits it"
    : "raise the kind's concurrency, or run the service on more nodes",
});

const describeFailing = (subject: string, kind: string, failures: number): Symptom => ({
  code: "jobs_failing",
  subject,
  patience: 0,
  message: `A job of the kind ${kind} has failed ${failures} times`,
  remedy:
    "remove the cause that the console shows under Jobs; the job is tried again by itself",
});
