/** Finds jobs and schedules that are due, but that no running node will start. */

import type { Db, Filter } from "mongodb";
import { LEASE_MS } from "../jobs/job.ts";
import type { StoredSchedule } from "../jobs/stored-schedules.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import type { Finding, Symptom } from "./symptom-tracker.ts";

const projection = { kind: 1, lane: 1, leasedUntil: 1 };
/**
 * An expression that is true if less than half of a job's lease (its lock) is left. A node that is still running the
 * job would have renewed the lease by then.
 */
const IS_ABANDONED = { $lte: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS / 2] }] };

/**
 * Returns a symptom if a job is due, and no node runs jobs of its type and lane.
 * @param paused the job types that an operator has paused, which are ignored
 * @param orphanedJobIds the jobs whose schedule was removed, which are ignored too
 */
export async function findUnclaimed(
  db: Db,
  subject: string,
  runners: readonly RunnerReport[],
  paused: readonly string[],
  orphanedJobIds: readonly string[],
  now: Date,
): Promise<Finding[]> {
  const findJob = (filter: Filter<JobDoc>): Promise<JobDoc | null> =>
    withDeadline(MAX_TIME_MS, (deadline) =>
      libraryCollection<JobDoc>(db, JOBS).findOne(filter, { projection, ...deadline }),
    );
  // If no node runs jobs in this database, a collection named `jobs` may belong to the application instead. So check it
  // only if a document has our field `leasedUntil`.
  if (runners.length === 0 && !(await findJob({}))?.leasedUntil) return [];
  const unservedFilter = { $or: buildUnservedFilters(runners, now), $expr: IS_ABANDONED };
  const excludedKinds = [...paused];
  for (;;) {
    const job = await findJob({
      ...unservedFilter,
      kind: { $nin: excludedKinds },
      _id: { $nin: orphanedJobIds },
    });
    if (!job) return [];
    // A node that sends no reports may be running this job type. It would be renewing the lease of some job, so look
    // for such a job first.
    const { kind, lane = null } = job;
    const runningFilter = { lane: lane as string, kind, $expr: { $not: [IS_ABANDONED] } };
    if (!(await findJob(runningFilter)))
      return [describeUnclaimed(subject, job, runners)];
    excludedKinds.push(kind);
  }
}

export function findOverdue(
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

export const buildServedFilter = (runners: readonly RunnerReport[]) => ({
  // null matches the jobs in the default lane, which have no field `lane`.
  lane: {
    $in: [null, ...new Set(runners.flatMap((runner) => runner.lanes))] as string[],
  },
  kind: { $in: [...new Set(runners.flatMap((runner) => runner.kinds))] },
});

/**
 * Returns two filters that together match the due jobs whose type or lane no working runner serves. Both filters can
 * use index bounds, so MongoDB doesn't read the jobs that are being served.
 */
function buildUnservedFilters(
  runners: readonly RunnerReport[],
  now: Date,
): Filter<JobDoc>[] {
  const { lane, kind } = buildServedFilter(runners.filter(({ fault }) => !fault));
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
