/**
 * Judges a kind of jobs by whether its jobs end. If none does while others wait, they may just be long, so that is a warning.
 * It is a stall once the cause is certain.
 */

import type { Db } from "mongodb";
import { listLeftovers, type StoredSchedule } from "../jobs/stored-schedules.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import { DAY_MS, later, MINUTE_MS } from "../util/time/clock.ts";
import { groupBy } from "../util/values/tables.ts";
import { findOverdue, findUnclaimed, selectServed } from "./unclaimed-jobs.ts";
import {
  type Finding,
  GROWTH_PATIENCE,
  GROWTH_WINDOW,
  type Symptom,
  type Trend,
} from "./watch.ts";

/** Twice as many as the default retries allow, so it is a job that is never given up. */
export const TOO_MANY_FAILURES = 50;
/** Fewer jobs than this are no backlog, even if they all fail. */
const SHORT_LINE = 10;

export interface JobsOfDatabase {
  db: Db;
  /** The services that have this database. */
  subject: string;
  runners: readonly RunnerReport[];
  /** A node that runs one of them does not report, so it may take and end any job. */
  hasSilentNode: boolean;
  /** The stored kinds that an operator has paused. */
  paused: readonly string[];
  schedules: readonly StoredSchedule[];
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
  /** Those that have failed before, and the time of the latest error. */
  failing: number;
  failedAt: Date | null;
  /** The most of one job. */
  failures: number;
  /** The latest error that may say why no job ends, and when its job is due again. */
  cause: { at: Date; dueAt: Date; code: string } | null;
}

export async function findJobSymptoms(jobs: JobsOfDatabase): Promise<Finding[]> {
  const { db, subject, runners, hasSilentNode, paused, schedules, now } = jobs;
  const findings = hasSilentNode
    ? []
    : await findUnclaimed(db, subject, runners, paused, listLeftovers(schedules), now);
  for (const one of schedules)
    if (!paused.includes(one._id))
      findings.push(...findOverdue(one, now), ...findFailedRun(one));
  if (runners.length === 0) return [...findings, { unknown: ["jobs_failing"], subject }];
  const counts = await countJobs(db, runners, now);
  // A schedule's run is given up at the next due time, so its failures are counted across runs.
  const failuresByKind = new Map(
    schedules
      .filter(({ state }) => state === "active")
      .map(({ _id, failures = 0, job }) => [_id, failures + (job?.failures ?? 0)]),
  );
  for (const [kind, own] of groupBy(counts, ({ _id }) => _id.kind)) {
    const most = Math.max(...own.map((one) => one.failures));
    failuresByKind.set(kind, Math.max(most, failuresByKind.get(kind) ?? 0));
    if (!paused.includes(kind)) findings.push(...judgeKind(jobs, kind, own, counts));
  }
  for (const [kind, failures] of failuresByKind)
    if (failures >= TOO_MANY_FAILURES && !paused.includes(kind))
      findings.push(describeFailing(subject, kind, failures));
  return findings;
}

function findFailedRun({ service, kind, state, lastRun }: StoredSchedule): Symptom[] {
  if (state === "removed" || lastRun?.result !== "failed") return [];
  const message = `The last run of the schedule ${kind} of ${service} failed permanently at ${lastRun.endedAt.toISOString()}`;
  const remedy =
    "remove the cause that the console shows under Jobs, and run the schedule from there or wait for its next run";
  const subject = `${service}/${kind}`;
  return [{ code: "schedule_failed", subject, patience: 0, message, remedy }];
}

/** A kind's lanes without the throttled ones, and what its nodes report. */
interface KindState {
  kind: string;
  own: readonly (Count & { isLimited: boolean })[];
  ends: readonly { count: number; at: Date }[];
  /** A line that is worked off before its jobs are this old is short. */
  isOld: (time: Date | null) => boolean;
}

function judgeKind(
  jobs: JobsOfDatabase,
  kind: string,
  lanes: readonly Count[],
  all: readonly Count[],
): Symptom[] {
  const { subject, runners, hasSilentNode, now, leaseMs } = jobs;
  const knowing = runners.filter(({ kinds }) => kinds.includes(kind));
  // Nodes before 1.4.0 do not say how many of their jobs end.
  if (hasSilentNode || knowing.some((one) => !one.ended)) return [];
  const ends = knowing.flatMap(
    (one) => one.ended?.find((its) => its.kind === kind) ?? [],
  );
  const isOld = (time: Date | null): boolean =>
    time !== null && later(time, GROWTH_WINDOW * leaseMs) < now;
  const is = (list: "limited" | "throttled", { _id }: Count): boolean =>
    knowing.some(
      ({ [list]: its }) => its?.kinds.includes(kind) || its?.lanes.includes(_id.lane),
    );
  // Whatever errors the jobs behind a throttle have, they wait because the other side has asked for it.
  const throttled = lanes.filter((one) => is("limited", one) && is("throttled", one));
  const own = lanes
    .filter((one) => !throttled.includes(one))
    .map((one) => ({ ...one, isLimited: is("limited", one) }));
  const atLimit = own.filter((one) => one.isLimited && isOld(one.oldest));
  const heldBack = sum([...throttled, ...atLimit], (one) => one.waiting);
  const limit = describeLimit(countWaiting(heldBack, kind), throttled.length > 0);
  const state = { kind, own, ends, isOld };
  return [
    ...(heldBack > 0 ? [{ subject, source: `${kind} limit`, ...limit }] : []),
    ...findGrowth(jobs, state),
    ...findStandstill(subject, state, all),
  ];
}

function findGrowth(
  { subject, measure }: JobsOfDatabase,
  { kind, own, ends, isOld }: KindState,
): Symptom[] {
  const grows = (series: string, size: number): boolean =>
    measure(`${subject} ${kind} ${series}`, size) === "growing";
  const ended = sum(ends, ({ count }) => count);
  const waiting = sum(own, (one) => one.waiting);
  // Jobs that fail slowly hold up the line. Those that fail quickly pile up while they wait for their retries.
  const pile = sum(own, (one) => Math.max(one.failing, one.isLimited ? 0 : one.waiting));
  const isEnding = grows("ended", ended);
  const isGrowing = grows("waiting", waiting);
  const isPilingUp = grows("pile", pile) && pile >= SHORT_LINE;
  const about = { subject, source: `${kind} growth`, patience: GROWTH_PATIENCE };
  if (isGrowing && isEnding && own.some((one) => !one.isLimited && isOld(one.oldest)))
    return [{ ...about, ...describeGrowth(countWaiting(waiting, kind)) }];
  const isFailing = own.some(
    ({ failedAt }) => failedAt && ends.every(({ at }) => at < failedAt),
  );
  if (isPilingUp && isFailing && !isEnding)
    return [{ ...about, ...describePileUp(countWaiting(pile, kind)) }];
  return [];
}

function findStandstill(
  subject: string,
  { kind, own, ends, isOld }: KindState,
  all: readonly Count[],
): Symptom[] {
  const lines = own.filter((one) => one.waiting > 0);
  const waiting = sum(lines, (one) => one.waiting);
  if (waiting === 0) return [];
  const about = { subject, source: kind, marker: String(sum(ends, (one) => one.count)) };
  const some = countWaiting(waiting, kind);
  // A job keeps its last error. That explains nothing once another job has ended, or once its retry has long been due:
  // the outage is then over and jobs run, or the job waits for its turn under a rate limit.
  const cause = own.find(
    ({ cause, running, isLimited }) =>
      cause &&
      ends.every(({ at }) => at <= cause.at) &&
      (!isOld(cause.dueAt) ||
        (running === 0 ? !isLimited : cause.code === JobTimeoutError.code)),
  )?.cause?.code;
  // In a pool, they also wait behind other kinds.
  const isBehindOthers = lines.some(({ _id: { lane } }) =>
    all.some(
      ({ _id, running }) =>
        running > 0 && _id.lane === lane && (_id.kind === kind || lane !== DEFAULT_LANE),
    ),
  );
  const warning = { ...about, ...describeWaiting(some) };
  if (cause) return [warning, { ...about, ...describeStalled(some, cause) }];
  return isBehindOthers ? [warning] : [];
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
        failing: { $sum: { $toInt: { $gt: ["$failures", 0] } } },
        failedAt: { $max: { $cond: ["$failures", "$lastError.at", null] } },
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

const countWaiting = (count: number, kind: string): string =>
  count === 1
    ? `A job of the kind ${kind} waits`
    : `${count} jobs of the kind ${kind} wait`;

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

const describeLimit = (some: string, isThrottled: boolean): Description => ({
  code: "jobs_waiting",
  message: `${some}, because ${isThrottled ? "the other side has asked for a break (throttle)" : "they arrive faster than their rate limit allows"}`,
  remedy: isThrottled
    ? "wait; if it happens often, lower perSecond"
    : "wait, or raise the limit if the other side permits it",
});

const describeGrowth = (some: string): Description => ({
  code: "jobs_growing",
  message: `${some}, because they arrive faster than they end`,
  remedy: "raise the kind's concurrency, or run the service on more nodes",
});

const describePileUp = (some: string): Description => ({
  code: "jobs_growing",
  message: `${some}, because their runs fail while new ones arrive`,
  remedy: "remove the cause that the console shows under Jobs",
});

const describeFailing = (subject: string, kind: string, failures: number): Symptom => ({
  code: "jobs_failing",
  subject,
  patience: 0,
  message: `A job of the kind ${kind} has failed ${failures} times`,
  remedy:
    "remove the cause that the console shows under Jobs; the job is tried again by itself",
});
