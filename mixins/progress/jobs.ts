/** Finds due jobs that no node will take. A runner that is busy, or behind a rate limit, takes its jobs in time. */
import type { Db, Filter } from "mongodb";
import type { NodeReport } from "../installation/reports.ts";
import { LEASE_MS } from "../jobs/job.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import type { Symptom } from "./watch.ts";

const projection = { kind: 1, lane: 1, leasedUntil: 1 };
/** A node that lives has renewed its leases by then. */
const IS_ABANDONED = { $lte: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS / 2] }] };

/** @param subject the services that have this database @param now by the domain's clock */
export async function findJobSymptoms(
  db: Db,
  subject: string,
  reports: readonly NodeReport[],
  now: Date,
): Promise<Symptom[]> {
  const runners = reports.flatMap(({ workers }) =>
    workers.flatMap((one) =>
      "database" in one && one.database === db.databaseName ? one : [],
    ),
  );
  const findJob = (filter: Filter<JobDoc>): Promise<JobDoc | null> =>
    withDeadline(MAX_TIME_MS, (deadline) =>
      ownCollection<JobDoc>(db, JOBS).findOne(filter, { projection, ...deadline }),
    );
  // Without a runner, a collection of that name may be the application's own.
  if (runners.length === 0 && !(await findJob({}))?.leasedUntil) return [];
  const job = await findJob({ $or: selectUnserved(runners, now), $expr: IS_ABANDONED });
  if (!job) return [];
  const [cause, remedy] = explain(job, runners);
  return [
    {
      code: "jobs_unclaimed",
      subject,
      marker: job._id,
      message: `Jobs of the kind ${job.kind} are due and nobody takes them, because ${cause}`,
      remedy,
    },
  ];
}

/** Both branches have bounds in the index, so the jobs of working runners are not read. */
function selectUnserved(runners: readonly RunnerReport[], now: Date): Filter<JobDoc>[] {
  const working = runners.filter(({ fault }) => !fault);
  const kinds = [...new Set(working.flatMap((one) => one.kinds))];
  // Jobs in the default lane have no lane field.
  const lanes = [null, ...new Set(working.flatMap((one) => one.lanes))] as string[];
  const dueAt = { $lte: now };
  return [
    { lane: { $in: lanes }, kind: { $nin: kinds }, dueAt },
    { lane: { $nin: lanes }, dueAt },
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
