/**
 * Defines how background jobs are stored, and writes them in the transaction that schedules them. The code in
 * `mixins/jobs` claims and runs the stored jobs.
 */

import type { Db, Document, Filter } from "mongodb";
import type { EventMeta } from "../base/amqp/envelope.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Doc, SessionCollection } from "../base/mongo/session-collection.ts";
import { isAmbiguousId, toStoredKind, warnOfUnknownKind } from "./job-namespaces.ts";

export const JOBS = "jobs";
export const DEFAULT_LANE = "default";

export interface JobDoc<D extends object = object> extends Doc {
  /** The id has the form `{kind}/{key}`, so only one job of a kind can have a given key at a time. See `locateJob`. */
  _id: string;
  kind: string;
  /** The waiting line (lane) in which the job is queued. If it is absent, the job is in the default lane. */
  lane?: string;
  data: D;
  /** The earliest time at which the job may start. */
  dueAt: Date;
  /**
   * How often the job has been started. A start is subtracted again if the job was only postponed, for example by an
   * outage.
   */
  attempts: number;
  /**
   * The number of failures that the job itself has caused. Crashes of the process don't count. It is absent in jobs of
   * earlier releases.
   */
  failures?: number;
  /**
   * How often the job's lease has expired, because the process that ran the job crashed or hung. It is absent in jobs
   * of earlier releases.
   */
  lapses?: number;
  /** The end of the job's lease, by MongoDB's clock. No other node may claim the job before this time. */
  leasedUntil: Date;
  /**
   * The fencing token, a random value that is set whenever a node claims the job. That node can store the job's result
   * only while the token is unchanged.
   */
  token: string | null;
  /**
   * If the job was rescheduled while it was running, the fencing token of that execution. That execution keeps the
   * job's lease until it ends, so that the new job can't overlap with it.
   */
  replacedToken?: string | null;
  /**
   * Whether the job was scheduled for a later time. If so, it starts a new trace instead of continuing the trace that
   * scheduled it. It is absent in jobs of earlier releases.
   */
  isTimer?: boolean;
  /**
   * The request id, user and trace of the transaction that scheduled the job. The job's events carry this request id
   * and trace, but name the service as their actor.
   */
  cause: EventMeta;
  lastError: { code: string; message: string; place?: string; at: Date } | null;
  /**
   * The start of the outage that keeps this job from succeeding: since this time, the job has been retried because a
   * server or service was unavailable. It is removed when the job fails for another reason.
   */
  awaySince?: Date;
  /** Counts how often a job with this key was scheduled while this document existed. */
  asked?: number;
  /**
   * Set if an operator has manually started this job of a recurring schedule. Such a job does not replace the
   * schedule's next regular job.
   */
  isRequested?: true;
  /**
   * Whether this job of a recurring schedule has failed, and the schedule's next time has already come. The job is then
   * not retried, but fails permanently.
   */
  isOvertaken?: boolean;
}

export interface NewJob<D extends object = object> {
  /** The job's type, which decides which function runs it. */
  kind: string;
  /** Identifies the job among the jobs of its type. Only one job can have this key at a time. */
  key: string;
  data: D;
  /** The earliest time at which the job may start. Default: now. */
  dueAt?: Date;
  /** The waiting line (lane) for the job. It must belong to one of the service's pools. Default: the default lane. */
  lane?: string;
  /** The request id, user and trace that are stored with the job. Default: those of the transaction. */
  cause?: EventMeta;
  /**
   * Set it if the key contains an id that this transaction has generated. The key can't exist yet, so a plain insert is
   * used instead of an upsert.
   */
  hasNewKey?: true;
}

/**
 * A job as you pass it to `tx.schedule`. Unlike in `NewJob`, `key` and `data` are optional, and `dueAt` need not be a
 * `Date`.
 */
export interface JobRequest extends Omit<NewJob, "key" | "data" | "dueAt"> {
  /**
   * Identifies the job among the jobs of its type. Only one job can have this key at a time. Default: a new unique id.
   */
  key?: string | number | { toHexString(): string } | undefined;
  data?: object | undefined;
  /** The earliest start, as a `Date`, an ISO 8601 string, or milliseconds since 1970. Default: now. */
  dueAt?: Date | string | number | undefined;
}

export type KeyedJobRequest = JobRequest & { key: NonNullable<JobRequest["key"]> };

/** The two fields that identify a job. */
export type JobKey = Pick<NewJob, "kind" | "key">;

/** The members of a transaction that are needed to write jobs. */
export interface JobWriter {
  readonly db: Db;
  readonly now: Date;
  readonly cause: EventMeta;
  collection<T extends Document>(name: string): SessionCollection<T>;
}

/**
 * Returns the id for a new job, and the filter that finds a stored job with this type and key. If `{kind}/{key}` also
 * fits another type, a new job gets a backslash in place of the slash. A job that was stored before the other type was
 * declared keeps its id.
 */
export function locateJob(
  db: Db,
  { kind: name, key }: JobKey,
): { _id: string; filter: Filter<JobDoc> } {
  const kind = toStoredKind(db, name);
  const plainId = `${kind}/${key}`;
  if (!isAmbiguousId(db, kind, plainId))
    return {
      _id: plainId,
      filter: { _id: plainId, ...(kind.includes("/") && { kind }) },
    };
  const _id = `${kind}\\${key}`;
  return { _id, filter: { _id: { $in: [plainId, _id] }, kind } };
}

function buildJobDoc(
  tx: JobWriter,
  { kind: name, key, data, lane, dueAt = tx.now, cause = tx.cause }: NewJob,
): JobDoc {
  warnOfUnknownKind(tx.db, name);
  const kind = toStoredKind(tx.db, name);
  const identity = {
    _id: locateJob(tx.db, { kind: name, key })._id,
    kind,
    ...(lane !== undefined && { lane }),
  };
  const state = {
    attempts: 0,
    failures: 0,
    lapses: 0,
    leasedUntil: new Date(0),
    token: null,
    lastError: null,
    isTimer: dueAt > tx.now,
  };
  return { ...identity, data, dueAt, ...state, cause };
}

/**
 * Inserts the jobs. If a job with the same key exists, only its counter `asked` is increased. That write makes this
 * transaction conflict with a runner that is claiming or finishing the job, so the caller never relies on a job that
 * has just ended.
 */
export function insertJobs(tx: JobWriter, jobs: readonly NewJob[]): void {
  const { later } = libraryCollection<JobDoc>(tx, JOBS);
  if (jobs.every(({ hasNewKey }) => hasNewKey))
    return later.insertMany(jobs.map((job) => buildJobDoc(tx, job)));
  for (const job of jobs) {
    const update = { $setOnInsert: buildJobDoc(tx, job), $inc: { asked: 1 } };
    later.updateOne(locateJob(tx.db, job).filter, update, { upsert: true });
  }
}

/**
 * Inserts the job, or replaces the job with the same key. If the old job is running, it loses its fencing token, so it
 * can't store its result. The lease is kept, so that no node can start the new job before the old one has ended.
 */
export function replaceJob(tx: JobWriter, job: NewJob): void {
  const { _id, ...fields } = buildJobDoc(tx, job);
  const lease = {
    leasedUntil: { $ifNull: ["$leasedUntil", fields.leasedUntil] },
    replacedToken: { $ifNull: ["$token", "$replacedToken"] },
  };
  libraryCollection<JobDoc>(tx, JOBS).later.updateOne(
    locateJob(tx.db, job).filter,
    [
      {
        $replaceWith: {
          $mergeObjects: [{ $literal: { _id } }, "$$ROOT", { $literal: fields }, lease],
        },
      },
    ],
    { upsert: true },
  );
}

export function deleteJob(tx: JobWriter, job: JobKey): void {
  libraryCollection<JobDoc>(tx, JOBS).later.deleteOne(locateJob(tx.db, job).filter);
}
