/**
 * Stores the jobs that have failed permanently, until an operator retries or discards them. They have their own
 * collection, so that new jobs can reuse their keys. After a retry or discard, the job's data are deleted, and the
 * operator's decision is kept.
 */
import type { Db, UpdateFilter } from "mongodb";
import type { EventMeta } from "../base/amqp/envelope.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { NotFoundError } from "../base/util/errors/errors.ts";
import { type ErrorReport, toErrorReport } from "../base/util/errors/report.ts";
import { isPlainObject } from "../base/util/values/checkpoint.ts";
import { formatId, newId, UUID } from "../base/util/values/ids.ts";
import { findErasedIds } from "../outbox/erased-people.ts";
import { toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc, locateJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import type { FailedJob, ListJobs } from "./action-schemas.ts";
import { FailedJobStateError } from "./errors.ts";
import { requestRun } from "./schedule.ts";
import { REPEAT_KEY } from "./stored-schedules.ts";

export const FAILED_JOBS = "backbone.failed_jobs";

export interface FailedJobDoc {
  _id: string;
  service: string;
  kind: string;
  key: string;
  lane?: string;
  data?: object;
  cause: EventMeta;
  failures: number;
  error: ErrorReport;
  /** The error of the job type's `giveUp` function, if that has failed too. Its result was then not stored. */
  giveUpError?: ErrorReport;
  failedAt: Date;
  status: FailedJob["status"];
  /**
   * The values in the job's key and data that could be a person's id. When a person's data are erased, their failed
   * jobs are found through this list.
   */
  mentions?: string[];
  isErased?: true;
  closedAt?: Date;
  closedBy?: string;
  reason?: string;
}

/**
 * Limits for a failed job's `mentions`, its list of possible ids of people. A longer string is not an id, and a job
 * with more values is not about any particular person.
 */
const MAX_ID_LENGTH = 100;
const MAX_MENTIONS = 10_000;
/**
 * The value of `closedBy` if a failed recurring job was closed automatically, because a later job of the same schedule
 * has succeeded.
 */
const BY_LATER_RUN = "system:later-run";
const UUID_PATTERN = new RegExp(UUID, "g");

/**
 * The update that removes personal data from a failed job. It also clears the error messages, because they may quote
 * the data.
 */
const ERASE_UPDATE: UpdateFilter<FailedJobDoc> = {
  $set: { isErased: true, key: "", "error.message": "" },
  $unset: { data: 1, mentions: 1, giveUpError: 1 },
};

const failedJobs = (tx: Tx) => libraryCollection<FailedJobDoc>(tx, FAILED_JOBS);

function listMentions(value: unknown): string[] {
  if (
    typeof value === "object" &&
    value &&
    (Array.isArray(value) || isPlainObject(value))
  )
    return Object.values(value).flatMap(listMentions);
  const text = formatId(value) ?? "";
  return [
    ...(text && text.length <= MAX_ID_LENGTH ? [text] : []),
    ...(text.match(UUID_PATTERN) ?? []),
  ];
}

export interface Failure {
  service: string;
  /** The job, with `kind` as the application has declared it, without any prefix that it has in storage. */
  job: JobDoc;
  failures: number;
  error: unknown;
  giveUpError?: ErrorReport | undefined;
}

/**
 * Stores a permanently failed job for an operator. Call it in the transaction that deletes the job. If the job mentions
 * a person whose data were erased, the job's data are erased immediately.
 */
export async function keepFailedJob(
  tx: Tx,
  { service, job, failures, error, giveUpError }: Failure,
): Promise<void> {
  const { kind, lane, data, cause } = job;
  const key = job._id.slice(toStoredKind(tx.db, kind).length + 1);
  await insertFailedJob(tx, {
    service,
    kind,
    key,
    data,
    cause,
    failures,
    ...(lane && { lane }),
    error: toErrorReport(error),
    ...(giveUpError && { giveUpError }),
    status: "open",
  });
}

type NewFailedJob = Omit<FailedJobDoc, "_id" | "failedAt">;

/** Records an operator's decision about a job that has not failed, as an entry that is already closed. */
export const keepDecision = async (tx: Tx, fields: NewFailedJob): Promise<FailedJob> =>
  toView(await insertFailedJob(tx, { ...fields, closedAt: tx.now }));

async function insertFailedJob(tx: Tx, fields: NewFailedJob): Promise<FailedJobDoc> {
  const { key, data } = fields;
  const mentions = [...new Set(listMentions([key, data]))].slice(0, MAX_MENTIONS);
  const doc = { _id: newId(), ...fields, mentions, failedAt: tx.now };
  failedJobs(tx).later.insertOne(doc);
  if ((await findErasedIds(tx, mentions)).size > 0)
    failedJobs(tx).later.updateOne({ _id: doc._id }, ERASE_UPDATE);
  return doc;
}

/**
 * Marks the earlier failed jobs of a recurring schedule as discarded, now that the given job of that schedule has
 * succeeded. They keep their data, which is only the due time, so that an operator can still retry them.
 */
export function closeEarlierRuns(tx: Tx, service: string, { _id, kind }: JobDoc): void {
  const key = { $gt: REPEAT_KEY, $lt: _id.slice(_id.lastIndexOf(REPEAT_KEY)) };
  const $set = { status: "discarded", closedAt: tx.now, closedBy: BY_LATER_RUN } as const;
  failedJobs(tx).later.updateMany({ status: "open", service, kind, key }, { $set });
}

/**
 * Erases the key and the data of all failed jobs that mention a person. Operators still see these jobs, but can't retry
 * them.
 */
export const eraseFailedJobs = (tx: Tx, personId: string): void =>
  failedJobs(tx).later.updateMany({ mentions: personId }, ERASE_UPDATE);

/** Returns a service's failed jobs, newest first. Their data are left out, because they may be personal. */
export async function listFailedJobs(
  db: Db,
  service: string,
  { status = "open", kind, limit = 100 }: ListJobs,
): Promise<FailedJob[]> {
  const docs = await libraryCollection<FailedJobDoc>(db, FAILED_JOBS)
    .find(
      { status, service, ...(kind && { kind }) },
      { sort: { _id: -1 }, limit, projection: { data: 0, mentions: 0 } },
    )
    .toArray();
  return docs.map(toView);
}

interface CloseRequest {
  service: string;
  id: string;
  status: "retried" | "discarded";
  by: string;
  reason?: string | undefined;
}

/**
 * Retries or discards a failed job, and records who did it.
 * @throws NotFoundError if the service has no such job
 * @throws FailedJobStateError if the job is already closed, or can't be retried
 */
export async function closeFailedJob(
  tx: Tx,
  { service, id, status, by, reason }: CloseRequest,
): Promise<FailedJob> {
  const doc = await failedJobs(tx).findOne({ _id: id, service });
  if (!doc) throw new NotFoundError(`The failed job ${id} of ${service}`);
  if (doc.status !== "open" && doc.closedBy !== BY_LATER_RUN)
    throw new FailedJobStateError(`The job was ${doc.status} already.`);
  if (status === "retried") await scheduleAgain(tx, doc);
  const closedFields = {
    status,
    closedAt: tx.now,
    closedBy: by,
    ...(reason && { reason }),
  };
  failedJobs(tx).later.updateOne(
    { _id: id },
    { $set: closedFields, $unset: { data: 1 } },
  );
  return toView({ ...doc, ...closedFields });
}

async function scheduleAgain(tx: Tx, doc: FailedJobDoc): Promise<void> {
  const { kind, key, lane, data, cause } = doc;
  if (doc.isErased)
    throw new FailedJobStateError(
      "The job's data were erased with a person's, so it can only be discarded.",
    );
  const job = { kind, key, data: data as object, cause, ...(lane && { lane }) };
  if (key.startsWith(REPEAT_KEY)) {
    if (await requestRun(tx, job)) return;
    throw new FailedJobStateError(
      "A later job of its schedule has not ended. Discard this one, or retry it when that has ended.",
    );
  }
  if (await libraryCollection<JobDoc>(tx, JOBS).findOne(locateJob(tx.db, job).filter))
    throw new FailedJobStateError(
      "A new job has the same key. Discard this one, or retry it when that has ended.",
    );
  await tx.schedule(job);
}

const toView = (doc: FailedJobDoc): FailedJob => ({
  id: doc._id,
  service: doc.service,
  kind: doc.kind,
  key: doc.key,
  status: doc.status,
  failures: doc.failures,
  error: doc.error,
  giveUpError: doc.giveUpError ?? null,
  failedAt: doc.failedAt.toISOString(),
  isErased: doc.isErased === true,
  closedAt: doc.closedAt?.toISOString() ?? null,
  closedBy: doc.closedBy ?? null,
  reason: doc.reason ?? null,
});
