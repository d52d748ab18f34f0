/**
 * Finds problems with background jobs, mainly by watching whether the jobs of each type (`kind`) finish. If jobs are
 * waiting and none finishes, the running jobs may simply be long, so that is only a warning. It is reported as a stall
 * if the cause is known, such as a time-out.
 */

import type { Db } from "mongodb";
import { listObsoleteJobIds, type StoredSchedule } from "../jobs/stored-schedules.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import { DAY_MS, later, MINUTE_MS } from "../util/time/clock.ts";
import { groupBy } from "../util/values/records.ts";
import {
  type Finding,
  GROWTH_GRACE,
  GROWTH_WINDOW,
  type Symptom,
  type Trend,
} from "./symptom-tracker.ts";
import { buildServedFilter, findOverdue, findUnclaimed } from "./unclaimed-jobs.ts";

/**
 * A job that has failed this often is reported. The default retries give up after half as many failures, so this
 * concerns jobs that are retried without a limit.
 */
export const TOO_MANY_FAILURES = 50;
/** Jobs that keep failing are reported as a growing backlog only if there are at least this many. */
const MIN_FAILING_BACKLOG = 10;

export interface JobCheckInput {
  db: Db;
  /** The names of the services that use this database, separated by commas. It becomes the `subject` of the problems. */
  subject: string;
  runners: readonly RunnerReport[];
  /**
   * Whether one of these services runs on a node that sends no reports. Such a node could start and finish jobs
   * unnoticed.
   */
  hasUnreportingNode: boolean;
  /** The job types that an operator has paused, under the names that are stored in the jobs. */
  paused: readonly string[];
  schedules: readonly StoredSchedule[];
  /** The current time according to the application's clock, which also decides when jobs are due. */
  now: Date;
  leaseMs: number;
  measure: (series: string, size: number) => Trend;
}

interface LaneCount {
  _id: { kind: string; lane: string };
  /** The number of jobs that are not running, and are either due or postponed by an outage. */
  waiting: number;
  running: number;
  oldest: Date | null;
  /** The number of jobs that have failed at least once. `failedAt` is the time of their latest error. */
  failing: number;
  failedAt: Date | null;
  /** The highest number of failures that any one of the jobs has. */
  failures: number;
  /**
   * The latest time-out or outage error, which may explain why no job finishes. `dueAt` is when the job with that error
   * is due again.
   */
  cause: { at: Date; dueAt: Date; code: string } | null;
}

export async function findJobSymptoms(jobs: JobCheckInput): Promise<Finding[]> {
  const { db, subject, runners, hasUnreportingNode, paused, schedules, now } = jobs;
  const findings = hasUnreportingNode
    ? []
    : await findUnclaimed(
        db,
        subject,
        runners,
        paused,
        listObsoleteJobIds(schedules),
        now,
      );
  for (const schedule of schedules)
    if (!paused.includes(schedule._id))
      findings.push(...findOverdue(schedule, now), ...findFailedRun(schedule));
  if (runners.length === 0)
    return [...findings, { uncheckedCodes: ["jobs_failing"], subject }];
  const counts = await countJobs(db, runners, now);
  // A schedule's job is given up when the next one becomes due, so add up the failures of its consecutive jobs.
  const failuresByKind = new Map(
    schedules
      .filter(({ state }) => state === "active")
      .map(({ _id, failures = 0, job }) => [_id, failures + (job?.failures ?? 0)]),
  );
  for (const [kind, kindCounts] of groupBy(counts, ({ _id }) => _id.kind)) {
    const maxFailures = Math.max(...kindCounts.map((count) => count.failures));
    failuresByKind.set(kind, Math.max(maxFailures, failuresByKind.get(kind) ?? 0));
    if (!paused.includes(kind))
      findings.push(...findKindSymptoms(jobs, kind, kindCounts, counts));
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
  return [{ code: "schedule_failed", subject, gracePeriods: 0, message, remedy }];
}

/**
 * What is known about one job type: the counts of its lanes (waiting lines) that are not throttled, and how many of its
 * jobs each node has finished.
 */
interface KindState {
  kind: string;
  unthrottledLanes: readonly (LaneCount & { isLimited: boolean })[];
  completions: readonly { count: number; at: Date }[];
  /**
   * Returns whether a time is long enough ago that a job which was due then counts as delayed. A short backlog is
   * worked off sooner.
   */
  isOld: (time: Date | null) => boolean;
}

function findKindSymptoms(
  jobs: JobCheckInput,
  kind: string,
  lanes: readonly LaneCount[],
  allCounts: readonly LaneCount[],
): Symptom[] {
  const { subject, runners, hasUnreportingNode, now, leaseMs } = jobs;
  const kindRunners = runners.filter(({ kinds }) => kinds.includes(kind));
  // Without every node's count of finished jobs, nothing can be concluded. Nodes before release 1.4.0 don't report that
  // count.
  if (hasUnreportingNode || kindRunners.some((runner) => !runner.ended)) return [];
  const completions = kindRunners.flatMap(
    (runner) => runner.ended?.find((entry) => entry.kind === kind) ?? [],
  );
  const isOld = (time: Date | null): boolean =>
    time !== null && later(time, GROWTH_WINDOW * leaseMs) < now;
  const isListedAs = (list: "limited" | "throttled", { _id }: LaneCount): boolean =>
    kindRunners.some(
      ({ [list]: listed }) =>
        listed?.kinds.includes(kind) || listed?.lanes.includes(_id.lane),
    );
  // Jobs in a throttled lane wait because an external service has asked for a break. So they are reported only as
  // waiting, whatever errors they have.
  const throttledLanes = lanes.filter(
    (lane) => isListedAs("limited", lane) && isListedAs("throttled", lane),
  );
  const unthrottledLanes = lanes
    .filter((lane) => !throttledLanes.includes(lane))
    .map((lane) => ({ ...lane, isLimited: isListedAs("limited", lane) }));
  const lanesAtLimit = unthrottledLanes.filter(
    (lane) => lane.isLimited && isOld(lane.oldest),
  );
  const rateLimitedCount = sum(
    [...throttledLanes, ...lanesAtLimit],
    (lane) => lane.waiting,
  );
  const limitSymptom = describeLimit(
    formatWaiting(rateLimitedCount, kind),
    throttledLanes.length > 0,
  );
  const state = { kind, unthrottledLanes, completions, isOld };
  return [
    ...(rateLimitedCount > 0
      ? [{ subject, source: `${kind} limit`, ...limitSymptom }]
      : []),
    ...findGrowth(jobs, state),
    ...findStandstill(subject, state, allCounts),
  ];
}

function findGrowth(
  { subject, measure }: JobCheckInput,
  { kind, unthrottledLanes, completions, isOld }: KindState,
): Symptom[] {
  const hasGrown = (series: string, size: number): boolean =>
    measure(`${subject} ${kind} ${series}`, size) === "growing";
  const endedCount = sum(completions, ({ count }) => count);
  const waiting = sum(unthrottledLanes, (lane) => lane.waiting);
  // Count the backlog in both ways, and take the larger. Jobs that fail slowly make the other jobs wait. Jobs that fail
  // quickly are not due, but accumulate until their retries.
  const backlog = sum(unthrottledLanes, (lane) =>
    Math.max(lane.failing, lane.isLimited ? 0 : lane.waiting),
  );
  const areJobsEnding = hasGrown("ended", endedCount);
  const isGrowing = hasGrown("waiting", waiting);
  const isPilingUp = hasGrown("pile", backlog) && backlog >= MIN_FAILING_BACKLOG;
  const symptomBase = { subject, source: `${kind} growth`, gracePeriods: GROWTH_GRACE };
  if (
    isGrowing &&
    areJobsEnding &&
    unthrottledLanes.some((lane) => !lane.isLimited && isOld(lane.oldest))
  )
    return [{ ...symptomBase, ...describeGrowth(formatWaiting(waiting, kind)) }];
  const isFailing = unthrottledLanes.some(
    ({ failedAt }) => failedAt && completions.every(({ at }) => at < failedAt),
  );
  if (isPilingUp && isFailing && !areJobsEnding)
    return [{ ...symptomBase, ...describePileUp(formatWaiting(backlog, kind)) }];
  return [];
}

function findStandstill(
  subject: string,
  { kind, unthrottledLanes, completions, isOld }: KindState,
  allCounts: readonly LaneCount[],
): Symptom[] {
  const waitingLanes = unthrottledLanes.filter((lane) => lane.waiting > 0);
  const waiting = sum(waitingLanes, (lane) => lane.waiting);
  if (waiting === 0) return [];
  const symptomBase = {
    subject,
    source: kind,
    progressMarker: String(sum(completions, (completion) => completion.count)),
  };
  const waitingText = formatWaiting(waiting, kind);
  // Look for an error that explains why no job finishes. A job keeps its last error, so the error may be outdated. It
  // is ignored if any job has finished since. If the job's retry has long been due, the error is also ignored in two
  // cases: jobs are running again after an outage, or none is running because of a rate limit.
  const causeCode = unthrottledLanes.find(
    ({ cause, running, isLimited }) =>
      cause &&
      completions.every(({ at }) => at <= cause.at) &&
      (!isOld(cause.dueAt) ||
        (running === 0 ? !isLimited : cause.code === JobTimeoutError.code)),
  )?.cause?.code;
  // Check whether the waiting jobs are queued behind a running job. In a pool's lane, that job can also be of another
  // type.
  const isBehindOthers = waitingLanes.some(({ _id: { lane } }) =>
    allCounts.some(
      ({ _id, running }) =>
        running > 0 && _id.lane === lane && (_id.kind === kind || lane !== DEFAULT_LANE),
    ),
  );
  const warning = { ...symptomBase, ...describeWaiting(waitingText) };
  if (causeCode)
    return [warning, { ...symptomBase, ...describeStalled(waitingText, causeCode) }];
  return isBehindOthers ? [warning] : [];
}

const sum = <T>(items: readonly T[], count: (item: T) => number): number =>
  items.reduce((total, item) => total + count(item), 0);

/** Counts the jobs of each type and lane. Jobs that are due more than a day from now are not read. */
function countJobs(
  db: Db,
  runners: readonly RunnerReport[],
  now: Date,
): Promise<LaneCount[]> {
  const { lane, kind } = buildServedFilter(runners);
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
    libraryCollection<JobDoc>(db, JOBS)
      .aggregate<LaneCount>(pipeline, deadline)
      .toArray(),
  );
}

type Description = Omit<Symptom, "subject">;

const formatWaiting = (count: number, kind: string): string =>
  count === 1
    ? `A job of the kind ${kind} waits`
    : `${count} jobs of the kind ${kind} wait`;

const describeWaiting = (waitingText: string): Description => ({
  code: "jobs_waiting",
  message: `${waitingText}, and none has ended for a while`,
  remedy:
    "look under Jobs in the console: if they are just long, wait or raise the kind's concurrency; if they hang, restore what they call, and give the kind a timeoutMs",
});

const describeStalled = (waitingText: string, code: string): Description => ({
  code: "jobs_stalled",
  gracePeriods: GROWTH_GRACE,
  message: `${waitingText}, and none ends, because ${code === JobTimeoutError.code ? "they pass their time limit" : `something that they need is unavailable (${code})`}`,
  remedy: "restore what the console names under Jobs; they then continue by themselves",
});

const describeLimit = (waitingText: string, isThrottled: boolean): Description => ({
  code: "jobs_waiting",
  message: `${waitingText}, because ${isThrottled ? "the other side has asked for a break (throttle)" : "they arrive faster than their rate limit allows"}`,
  remedy: isThrottled
    ? "wait; if it happens often, lower perSecond"
    : "wait, or raise the limit if the other side permits it",
});

const describeGrowth = (waitingText: string): Description => ({
  code: "jobs_growing",
  message: `${waitingText}, because they arrive faster than they end`,
  remedy: "raise the kind's concurrency, or run the service on more nodes",
});

const describePileUp = (waitingText: string): Description => ({
  code: "jobs_growing",
  message: `${waitingText}, because their runs fail while new ones arrive`,
  remedy: "remove the cause that the console shows under Jobs",
});

const describeFailing = (subject: string, kind: string, failures: number): Symptom => ({
  code: "jobs_failing",
  subject,
  gracePeriods: 0,
  message: `A job of the kind ${kind} has failed ${failures} times`,
  remedy:
    "remove the cause that the console shows under Jobs; the job is tried again by itself",
});
