/** Finds jobs and schedules that are due, but that no running node will start. */

import type { Db, Filter } from "mongodb";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { RunnerReport } from "../base/util/process/activity.ts";
import { LEASE_MS } from "../jobs/job.ts";
import type { StoredSchedule } from "../jobs/stored-schedules.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { Finding, Symptom } from "./symptom-tracker.ts";

const projection = { kind: 1, lane: 1, leasedUntil: 1 };
/**
 * An expression that is true if less than half of a job's lease (its lock) is left. A node that is still running the
 * job would have renewed the lease by then.
 */
const IS_ABANDONED = { $lte: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS / 2] }] };

/**
 * Returns a symptom if a job is due, but no node runs jobs of its type or of its lane (a named queue of jobs).
 * @param pausedKinds the job types that an operator has paused, which are ignored
 * @param orphanedJobIds the jobs whose schedule was removed, which are ignored too
 */
export async function findUnclaimedJobSymptoms(
  db: Db,
  subject: string,
  runners: readonly RunnerReport[],
  pausedKinds: readonly string[],
  orphanedJobIds: readonly string[],
  now: Date,
): Promise<Finding[]> {
  const findJob = (filter: Filter<JobDoc>): Promise<JobDoc | null> =>
    withDeadline(MAX_TIME_MS, (deadline) =>
      libraryCollection<JobDoc>(db, JOBS).findOne(filter, { projection, ...deadline }),
    );
  // If no node runs jobs in this database, its collection `jobs` may be the application's own and not the library's.
  // Skip the check unless the first document has the library's field `leasedUntil`.
  if (runners.length === 0 && !(await findJob({}))?.leasedUntil) return [];
  const unrunnableFilter = {
    $or: buildUnrunnableJobsFilters(runners, now),
    $expr: IS_ABANDONED,
  };
  const excludedKinds = [...pausedKinds];
  for (;;) {
    const job = await findJob({
      ...unrunnableFilter,
      kind: { $nin: excludedKinds },
      _id: { $nin: orphanedJobIds },
    });
    if (!job) return [];
    // A node that writes no status reports may be running this job type. Such a node keeps renewing the lock of the job
    // that it runs, so report the type only if no job of it has a fresh lock.
    const { kind, lane = null } = job;
    const runningFilter = { lane: lane as string, kind, $expr: { $not: [IS_ABANDONED] } };
    if (!(await findJob(runningFilter)))
      return [describeUnclaimed(subject, job, runners)];
    excludedKinds.push(kind);
  }
}

export function findOverdueScheduleSymptoms(
  { service, kind, state, nextAt }: StoredSchedule,
  now: Date,
): Symptom[] {
  if (state !== "orphaned" || !nextAt || nextAt > now) return [];
  const message = `The schedule ${kind} of ${service} was due at ${nextAt.toISOString()}, and no node runs it`;
  const remedy = `start a node that has it; if it is gone for good, use \`retire ${service} ${kind}\` in the REPL`;
  return [{ code: "schedule_overdue", subject: `${service}/${kind}`, message, remedy }];
}

function describeUnclaimed(
  subject: string,
  job: JobDoc,
  runners: readonly RunnerReport[],
): Symptom {
  const [cause, remedy] = explainUnclaimed(job, runners);
  const message = `Jobs of the kind ${job.kind} are due and nobody takes them, because ${cause}`;
  return { code: "jobs_unclaimed", subject, progressMarker: job._id, message, remedy };
}

export const buildRunnableJobsFilter = (runners: readonly RunnerReport[]) => ({
  // A job's `lane` names the queue in which it waits. null matches the jobs in the default queue, which have no such
  // field.
  lane: {
    $in: [null, ...new Set(runners.flatMap((runner) => runner.lanes))] as string[],
  },
  kind: { $in: [...new Set(runners.flatMap((runner) => runner.kinds))] },
});

/**
 * Returns two filters for the due jobs that no healthy job runner would start: one for unknown job types, and one for
 * unknown lanes (queues of jobs). Both filters can use index bounds, so MongoDB doesn't read the other jobs.
 */
function buildUnrunnableJobsFilters(
  runners: readonly RunnerReport[],
  now: Date,
): Filter<JobDoc>[] {
  const { lane, kind } = buildRunnableJobsFilter(runners.filter(({ fault }) => !fault));
  const dueAt = { $lte: now };
  return [
    { lane, kind: { $nin: kind.$in }, dueAt },
    { lane: { $nin: lane.$in }, dueAt },
  ];
}

function explainUnclaimed(
  { kind, lane = DEFAULT_LANE }: JobDoc,
  runners: readonly RunnerReport[],
): [cause: string, remedy: string] {
  const kindRunners = runners.filter(({ kinds }) => kinds.includes(kind));
  const fault = kindRunners.find((runner) => runner.fault)?.fault;
  if (fault)
    return [
      `claiming them fails (${fault})`,
      "make the service's database writable; the node's log has the error",
    ];
  return kindRunners.length > 0
    ? [`no node has the lane ${lane}`, "start a node with a pool for that lane"]
    : [
        "no node runs that kind",
        "start a node that lists it in jobsMixin({ kinds }), with a run that does nothing if the kind is gone for good",
      ];
}
