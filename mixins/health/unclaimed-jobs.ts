/** Finds jobs and schedules that are due, and that no node will take. */

import type { Db, Filter } from "mongodb";
import { LEASE_MS } from "../jobs/job.ts";
import type { StoredSchedule } from "../jobs/stored-schedules.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import type { Finding, Symptom } from "./watch.ts";

const projection = { kind: 1, lane: 1, leasedUntil: 1 };
/** A node that lives has renewed its leases by then. */
const IS_ABANDONED = { $lte: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS / 2] }] };

/** @param leftovers the ids of jobs whose schedule was removed */
export async function findUnclaimed(
  db: Db,
  subject: string,
  runners: readonly RunnerReport[],
  paused: readonly string[],
  leftovers: readonly string[],
  now: Date,
): Promise<Finding[]> {
  const findJob = (filter: Filter<JobDoc>): Promise<JobDoc | null> =>
    withDeadline(MAX_TIME_MS, (deadline) =>
      ownCollection<JobDoc>(db, JOBS).findOne(filter, { projection, ...deadline }),
    );
  // Without a runner, a collection of that name may be the application's own.
  if (runners.length === 0 && !(await findJob({}))?.leasedUntil) return [];
  const unserved = { $or: selectUnserved(runners, now), $expr: IS_ABANDONED };
  const served = [...paused];
  for (;;) {
    const job = await findJob({
      ...unserved,
      kind: { $nin: served },
      _id: { $nin: leftovers },
    });
    if (!job) return [];
    // A node that does not report shows itself by the leases that it renews.
    const { kind, lane = null } = job;
    const running = { lane: lane as string, kind, $expr: { $not: [IS_ABANDONED] } };
    if (!(await findJob(running))) return [describeUnclaimed(subject, job, runners)];
    served.push(kind);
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
  const [cause, remedy] = explain(job, runners);
  const message = `Jobs of the kind ${job.kind} are due and nobody takes them, because ${cause}`;
  return { code: "jobs_unclaimed", subject, marker: job._id, message, remedy };
}

export const selectServed = (runners: readonly RunnerReport[]) => ({
  // Jobs in the default lane have no lane field.
  lane: { $in: [null, ...new Set(runners.flatMap((one) => one.lanes))] as string[] },
  kind: { $in: [...new Set(runners.flatMap((one) => one.kinds))] },
});

/** Both branches have bounds in the index, so the jobs of working runners are not read. */
function selectUnserved(runners: readonly RunnerReport[], now: Date): Filter<JobDoc>[] {
  const { lane, kind } = selectServed(runners.filter(({ fault }) => !fault));
  const dueAt = { $lte: now };
  return [
    { lane, kind: { $nin: kind.$in }, dueAt },
    { lane: { $nin: lane.$in }, dueAt },
  ];
}

function explain(
  { kind, lane = DEFAULT_LANE }: JobDoc,
  runners: readonly RunnerReport[],
): [cause: string, remedy: string] {
  const knowing = runners.filter(({ kinds }) => kinds.includes(kind));
  const fault = knowing.find((one) => one.fault)?.fault;
  if (fault)
    return [
      `claiming them fails (${fault})`,
      "make the service's database writable; the node's log has the error",
    ];
  return knowing.length > 0
    ? [`no node has the lane ${lane}`, "start a node with a pool for that lane"]
    : [
        "no node runs that kind",
        "start a node that lists it in jobsMixin({ kinds }), with a run that does nothing if the kind is gone for good",
      ];
}
