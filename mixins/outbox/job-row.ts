/**
 * The row of a job: work outside MongoDB, or a timer, written in the transaction of the change that needs it.
 * `mixins/jobs` claims and runs these rows.
 */

import type { Db, Document } from "mongodb";
import type { EventMeta } from "../amqp/envelope.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Doc, SessionCollection } from "../mongo/session-collection.ts";
import { storedKind, warnOfUnknownKind } from "./job-namespaces.ts";

export const JOBS = "jobs";
export const DEFAULT_LANE = "default";

export interface JobDoc<D extends object = object> extends Doc {
  /** `{kind}/{key}`. A key can be scheduled only once at a time. */
  _id: string;
  kind: string;
  /** Absent: the default lane. */
  lane?: string;
  data: D;
  /** Earliest start. */
  dueAt: Date;
  /** Number of started runs. */
  attempts: number;
  /**
   * Number of failures caused by the job itself, without runs whose process died. Absent in rows of earlier versions.
   */
  failures?: number;
  /** Number of expired leases, because the process died or hung. Absent in rows of earlier versions. */
  lapses?: number;
  /** No other node may claim it until then (server time). */
  leasedUntil: Date;
  /** Fencing token of the current claim. */
  token: string | null;
  /** The token of the last run that was in progress when the job was replaced. That run keeps the lease until it ends. */
  replacedToken?: string | null;
  /** It was scheduled for a later time, so its runs get their own trace. Absent in rows of earlier versions. */
  isTimer?: boolean;
  /** Metadata of the change that scheduled it, passed on to the events it publishes. */
  cause: EventMeta;
  lastError: { code: string; message: string; place?: string; at: Date } | null;
  /** The time since which every run has failed because of an outage. It is absent if the last run met no outage. */
  awaySince?: Date;
  /** How often it was scheduled while it existed. */
  asked?: number;
  /** An operator has asked for this run of a schedule, so it stands for no further due time. */
  isRequested?: true;
  /** This run of a schedule has failed, and the next one is due, so it is given up. */
  isOvertaken?: boolean;
}

export interface NewJob<D extends object = object> {
  kind: string;
  key: string;
  data: D;
  /** Default: now. */
  dueAt?: Date;
  /** A lane of one of the service's pools. Default: the default lane. */
  lane?: string;
  /** Default: the cause of the transaction. */
  cause?: EventMeta;
  /** The key contains an id that this transaction has made, so the job is inserted without looking for it first. */
  hasNewKey?: true;
}

/** A job as an application may give it. `check-job.ts` makes a `NewJob` of it. */
export interface JobRequest extends Omit<NewJob, "key" | "data" | "dueAt"> {
  /** Only one job of a kind can have a key at a time. Default: a new id. */
  key?: string | number | { toHexString(): string } | undefined;
  data?: object | undefined;
  /** A `Date`, an ISO 8601 string, or milliseconds since 1970. Default: now. */
  dueAt?: Date | string | number | undefined;
}

export type KeyedJobRequest = JobRequest & { key: NonNullable<JobRequest["key"]> };

/** The identity of a job. */
export type JobKey = Pick<NewJob, "kind" | "key">;

/** The part of a transaction that is needed. */
export interface JobWriter {
  readonly db: Db;
  readonly now: Date;
  readonly cause: EventMeta;
  collection<T extends Document>(name: string): SessionCollection<T>;
}

function jobDoc(
  tx: JobWriter,
  { kind: name, key, data, lane, dueAt = tx.now, cause = tx.cause }: NewJob,
): JobDoc {
  warnOfUnknownKind(tx.db, name);
  const kind = storedKind(tx.db, name);
  const place = { _id: `${kind}/${key}`, kind, ...(lane !== undefined && { lane }) };
  const state = {
    attempts: 0,
    failures: 0,
    lapses: 0,
    leasedUntil: new Date(0),
    token: null,
    lastError: null,
    isTimer: dueAt > tx.now,
  };
  return { ...place, data, dueAt, ...state, cause };
}

/**
 * If a job with the same key exists, it is left unchanged but counted. This write makes the transaction conflict with
 * the claim or end of the job, so that nobody relies on a job that has just ended.
 */
export function insertJobs(tx: JobWriter, jobs: readonly NewJob[]): void {
  const { later } = ownCollection<JobDoc>(tx, JOBS);
  if (jobs.every(({ hasNewKey }) => hasNewKey))
    return later.insertMany(jobs.map((job) => jobDoc(tx, job)));
  for (const job of jobs) {
    const { _id, ...fields } = jobDoc(tx, job);
    const update = { $setOnInsert: fields, $inc: { asked: 1 } };
    later.updateOne({ _id }, update, { upsert: true });
  }
}

/**
 * Replaces the job with that key. A run in progress loses its token, and so can't store its results. It keeps the lease, so
 * that the new job can't be claimed before that run has ended.
 */
export function replaceJob(tx: JobWriter, job: NewJob): void {
  const { _id, ...fields } = jobDoc(tx, job);
  const lease = {
    leasedUntil: { $ifNull: ["$leasedUntil", fields.leasedUntil] },
    replacedToken: { $ifNull: ["$token", "$replacedToken"] },
  };
  ownCollection<JobDoc>(tx, JOBS).later.updateOne(
    { _id },
    [{ $replaceWith: { $mergeObjects: ["$$ROOT", { $literal: fields }, lease] } }],
    { upsert: true },
  );
}

export function deleteJob(tx: JobWriter, { kind, key }: JobKey): void {
  ownCollection<JobDoc>(tx, JOBS).later.deleteOne({
    _id: `${storedKind(tx.db, kind)}/${key}`,
  });
}
