/**
 * Lets operators list the jobs that have not ended, and run or cancel one. Each such decision is recorded as a closed
 * entry among the failed jobs, so it is listed, erased and deleted like the decisions about those.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { NotFoundError } from "../base/util/errors/errors.ts";
import { readKindsOfOtherServices, toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc, type JobKey, locateJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import type { FailedJob, ListWaitingJobs, WaitingJob } from "./action-schemas.ts";
import { WaitingJobStateError } from "./errors.ts";
import { keepDecision } from "./failed-jobs.ts";
import { IS_RUNNING } from "./state.ts";
import { REPEAT_KEY } from "./stored-schedules.ts";

/** The codes in the record of a decision, where a failed job has the code of its error. */
export const DECISION_CODES = { run: "JOB_RUN_NOW", cancel: "JOB_CANCELLED" } as const;

/** It leaves out the job's data and its error's message, because they may be personal. */
const PROJECTION = {
  kind: 1,
  lane: 1,
  dueAt: 1,
  failures: 1,
  "lastError.code": 1,
  "cause.correlationId": 1,
  isRunning: IS_RUNNING,
};
type FoundJob = JobDoc & { isRunning: boolean };

/** Whether the job type is that of another service in the same database. */
const isForeign = async (db: Db, service: string, kind: string): Promise<boolean> =>
  (await readKindsOfOtherServices(db, service)).includes(toStoredKind(db, kind));

/** Returns the jobs of a type by their due time, or those whose key begins with `key` by their key. */
export async function listWaitingJobs(
  db: Db,
  service: string,
  { kind, key, limit = 100 }: ListWaitingJobs,
): Promise<WaitingJob[]> {
  if (await isForeign(db, service, kind)) return [];
  const jobs = libraryCollection<FoundJob>(db, JOBS);
  const storedKind = toStoredKind(db, kind);
  const findByDueTime = async () =>
    jobs
      // The index begins with the lane, so naming all lanes lets MongoDB read only the jobs that it returns.
      .find({
        kind: storedKind,
        lane: { $in: [null, ...(await jobs.distinct("lane"))] as string[] },
      })
      .sort({ dueAt: 1 });
  const findByKey = () =>
    jobs
      .find({
        kind: storedKind,
        // An id has either separator between its type and its key, as `locateJob` explains.
        $or: ["/", "\\"].map((separator) => {
          const prefix = storedKind + separator + key;
          return { _id: { $gte: prefix, $lt: `${prefix}\u{10FFFF}` } };
        }),
      })
      .sort({ _id: 1 });
  const docs = await (key === undefined ? await findByDueTime() : findByKey())
    .project<FoundJob>(PROJECTION)
    .limit(limit)
    .toArray();
  return docs.map((job) => ({
    service,
    kind,
    key: job._id.slice(storedKind.length + 1),
    dueAt: new Date(job.dueAt).toISOString(),
    isRunning: job.isRunning,
    failures: job.failures ?? 0,
    lastErrorCode: job.lastError?.code ?? null,
    requestId: job.cause?.correlationId ?? null,
  }));
}

export interface JobDecision extends JobKey {
  verb: keyof typeof DECISION_CODES;
  service: string;
  by: string;
  reason?: string | undefined;
}

/**
 * Makes a waiting job due or deletes it, and records who did it. A job that runs now changes only its due time, so its
 * `waitsFor` and its rate limit still apply. A cancelled job's `giveUp` is not called.
 * @returns the record, and the job's lane
 * @throws NotFoundError if the service has no such job
 * @throws WaitingJobStateError if the job is running, or belongs to a schedule
 */
export async function decideWaitingJob(
  tx: Tx,
  { verb, service, kind, key, by, reason }: JobDecision,
): Promise<{ record: FailedJob; lane: string | undefined }> {
  const jobs = libraryCollection<JobDoc>(tx, JOBS);
  const { filter } = locateJob(tx.db, { kind, key });
  const job = (await jobs.findOne(filter, { projection: PROJECTION })) as FoundJob | null;
  if (!job || (await isForeign(tx.db, service, kind)))
    throw new NotFoundError(`The job ${kind}/${key} of ${service}`);
  if (key.startsWith(REPEAT_KEY))
    throw new WaitingJobStateError(
      "The job belongs to a schedule. Run the schedule without a key, or pause its job type.",
    );
  if (job.isRunning)
    throw new WaitingJobStateError(
      "The job is running. Try again when its run has ended.",
    );
  // A job that is already due keeps its place in the line.
  if (verb === "run") jobs.later.updateOne(filter, { $min: { dueAt: tx.now } });
  else jobs.later.deleteOne(filter);
  const record = await keepDecision(tx, {
    service,
    kind,
    key,
    cause: job.cause ?? {},
    failures: job.failures ?? 0,
    error: {
      code: DECISION_CODES[verb],
      message: `It was due at ${new Date(job.dueAt).toISOString()}.`,
    },
    status: verb === "run" ? "retried" : "discarded",
    closedBy: by,
    ...(reason && { reason }),
  });
  return { record, lane: job.lane };
}
