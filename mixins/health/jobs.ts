/** Finds jobs that no node will take, that pile up, or that keep failing. A busy runner or a rate limit alone is no symptom. */
import type { Db, Filter } from "mongodb";
import type { NodeReport } from "../installation/reports.ts";
import { LEASE_MS } from "../jobs/job.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import { DAY_MS, later, MINUTE_MS } from "../util/time/clock.ts";
import { type Finding, GROWTH_PATIENCE, type Symptom, type Trend } from "./watch.ts";

/** Twice as many as the default retries allow, so it is a job that is never given up. */
export const TOO_MANY_FAILURES = 50;

const projection = { kind: 1, lane: 1, leasedUntil: 1 };
/** A node that lives has renewed its leases by then. */
const IS_ABANDONED = { $lte: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS / 2] }] };

/** @param subject the services that have this database @param now by the domain's clock */
export async function findJobSymptoms(
  db: Db,
  subject: string,
  reports: readonly NodeReport[],
  now: Date,
  measure: (backlog: string, size: number) => Trend,
): Promise<Finding[]> {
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
  const findings: Finding[] = job ? [describeUnclaimed(subject, job, runners)] : [];
  if (runners.length === 0) return [...findings, { unknown: ["jobs_failing"], subject }];
  const counts = await countJobs(db, runners, now);
  for (const kind of new Set(runners.flatMap(({ kinds }) => kinds))) {
    const { waiting = 0, failures = 0 } = counts.find(({ _id }) => _id === kind) ?? {};
    const trend = measure(`${subject} ${kind}`, waiting);
    if (trend === "growing") findings.push(describeGrowth(subject, kind, waiting));
    // Behind jobs that hang, new ones may arrive only now and then.
    if (trend === "steady")
      findings.push({ unknown: ["jobs_growing"], subject, source: kind });
    if (failures >= TOO_MANY_FAILURES)
      findings.push(describeFailing(subject, kind, failures));
  }
  return findings;
}

/** By kind: how many are due or wait for the end of an outage, and the most failures of one. Distant timers are not read. */
function countJobs(
  db: Db,
  runners: readonly RunnerReport[],
  now: Date,
): Promise<{ _id: string; waiting: number; failures: number }[]> {
  const { lane, kind } = selectServed(runners);
  const dueBy = { $cond: ["$awaySince", later(now, MINUTE_MS), now] };
  const isWaiting = {
    $and: [{ $lte: ["$dueAt", dueBy] }, { $lte: ["$leasedUntil", "$$NOW"] }],
  };
  const pipeline = [
    { $match: { lane, kind, dueAt: { $lte: later(now, DAY_MS) } } },
    {
      $group: {
        _id: "$kind",
        waiting: { $sum: { $toInt: isWaiting } },
        failures: { $max: { $ifNull: ["$failures", 0] } },
      },
    },
  ];
  return withDeadline(MAX_TIME_MS, (deadline) =>
    ownCollection(db, JOBS).aggregate<never>(pipeline, deadline).toArray(),
  );
}

const describeGrowth = (subject: string, kind: string, waiting: number): Symptom => ({
  code: "jobs_growing",
  subject,
  source: kind,
  patience: GROWTH_PATIENCE,
  message: `${waiting} jobs of the kind ${kind} wait, because they arrive faster than they end`,
  remedy:
    "look under Jobs in the console: restore what they call if they hang or fail, and otherwise raise the kind's concurrency",
});

const describeFailing = (subject: string, kind: string, failures: number): Symptom => ({
  code: "jobs_failing",
  subject,
  patience: 0,
  message: `A job of the kind ${kind} has failed ${failures} times`,
  remedy:
    "remove the cause that the console shows under Jobs; the job is tried again by itself",
});

function describeUnclaimed(
  subject: string,
  job: JobDoc,
  runners: readonly RunnerReport[],
): Symptom {
  const [cause, remedy] = explain(job, runners);
  const message = `Jobs of the kind ${job.kind} are due and nobody takes them, because ${cause}`;
  return { code: "jobs_unclaimed", subject, marker: job._id, message, remedy };
}

const selectServed = (runners: readonly RunnerReport[]) => ({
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
