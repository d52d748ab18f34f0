/**
 * Jobs are work with effects outside MongoDB, and timers. A job is scheduled in the transaction of a change, so it
 * exists if and only if the change does. It runs at least once, at or after its due time, on any node. Each run has a
 * lease with a fencing token; its results are committed together with the end of the job, or not at all.
 */

import { randomUUID } from "node:crypto";
import { isDate } from "node:util/types";
import type { Collection, Db, Document, Filter } from "mongodb";
import type { Untyped } from "../contracts/contract.ts";
import type { Tools } from "../contracts/tools.ts";
import { dropIndexes } from "../mongo/drop-indexes.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { rejectNameCollisions, withoutField } from "../mongo/name-collisions.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { BackgroundStore } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import { backOff } from "../util/time/back-off.ts";
import { DAY_MS } from "../util/time/clock.ts";

export interface JobTools<O extends string> extends Tools<O> {
  readonly store: BackgroundStore<O>;
  /** Aborted when the run has passed its time limit, when its job is lost or replaced, and when its node stops without it. */
  readonly signal?: AbortSignal;
  /** Starts no further job under this one's `perSecond` for so many milliseconds, on all nodes. For a `Retry-After`. */
  readonly throttle?: (ms: number) => Promise<void>;
}

export interface Repeat {
  /** Five fields, or six with the seconds first. */
  readonly cron: string;
  /** Default: UTC, so that all nodes agree. */
  readonly timeZone?: string | undefined;
}

/** `free`: the failure was not caused by the job and does not count. */
export type Retry = number | { inMs: number; free: true };

/** After an outage of this length, the problem is probably specific to the job. Milliseconds. */
const LONGEST_OUTAGE_MS = DAY_MS;

export type Unavailability = Pick<JobDoc, "awaySince">;

/** From then on, failures caused by outages count too, so that every job ends. */
export const isUnavailableTooLong = ({ awaySince }: Unavailability, now: Date): boolean =>
  awaySince !== undefined && now.getTime() - awaySince.getTime() > LONGEST_OUTAGE_MS;

/** The delay before the next attempt: as long as the outage has lasted, but between a second and a minute. */
export const unavailablePauseMs = ({ awaySince }: Unavailability, now: Date): number =>
  Math.min(60_000, Math.max(1_000, awaySince ? now.getTime() - awaySince.getTime() : 0));

/** Stores the results of a job in the transaction that ends it. May run several times. */
export type Settle<O extends string> = (tx: Tx<O>) => Promise<void>;

/** The result of one of several runs. Its events must be published through its own `tx`. */
export interface End<O extends string, E> {
  readonly tx: Tx<O>;
  readonly end: E;
}

/** Stores the results of several runs in one transaction, with as few operations as for a single one. */
export type EndTogether<O extends string, E> = (
  ends: readonly End<O, E>[],
) => Promise<void>;

export interface AwaitedEvent {
  /** The exact name of an event that the service consumes. */
  readonly eventType: string;
  /** Selects the events that concern this job. */
  readonly where: (payload: Untyped) => boolean;
}

/** Whether the service has yet to handle such an event. It finds at least those that were committed before `dueAt`. */
export type IsEventPending = (event: AwaitedEvent, dueAt: Date) => Promise<boolean>;

interface Work<O extends string, D extends object, E> {
  readonly kind: string;
  /** A run that takes longer has failed. Default: an hour. */
  readonly timeoutMs?: number;
  /** How many of its jobs run at a time on a node, unless they are in a lane of a pool. Default: 4. */
  readonly concurrency?: number;
  /** How many of its jobs start in a second, on all nodes together. */
  readonly perSecond?: number | undefined;
  /** Makes a job for each due time, whose `data` is `{ dueAt }`. */
  readonly repeat?: Repeat | undefined;
  /** One sentence that tells an operator what a pause of this kind stops. */
  readonly whilePaused?: string | undefined;
  /** false: a job that is given up is not kept for operators, because its `giveUp` stores what they need. */
  readonly keepFailed?: boolean;
  /**
   * For a timer that concludes something from a missing event, such as an unpaid order's time-out. While such an event is
   * committed and the service has not handled it, the job is put off.
   */
  waitsFor?(
    job: JobDoc<D>,
    tools: JobTools<O>,
  ): AwaitedEvent | undefined | Promise<AwaitedEvent | undefined>;
  /**
   * The work itself. It may run again after a crash, so pass the job's id as idempotency key if the other side supports
   * one.
   */
  run(job: JobDoc<D>, tools: JobTools<O>): Promise<E>;
  /** Milliseconds until the next attempt after this many failures, or null to give up. `now`: the domain's clock. */
  retryAfter(failures: number, error: unknown, job: JobDoc<D>, now: Date): Retry | null;
  giveUp(job: JobDoc<D>, error: unknown): E;
}

/** `E`: the result of a run. Each result is stored in its own transaction, unless the kind has `endTogether`. */
export type JobKind<O extends string, D extends object = never, E = Settle<O>> = Work<
  O,
  D,
  E
> &
  (E extends Settle<O>
    ? { readonly endTogether?: never }
    : { readonly endTogether: EndTogether<O, E> });

/** A job kind with any data and result. */
export interface AnyJobKind<O extends string> extends Work<O, never, unknown> {
  readonly endTogether?: EndTogether<O, never>;
}

/**
 * For jobs that only need our own databases and services, and therefore always succeed in the end: retried without
 * limit.
 */
export const untilDone = {
  retryAfter: (failures: number): Retry => backOff(failures, 1_000, 60_000),
  giveUp: () => async () => {},
};

/** @throws SetupError if the application has a collection with that name */
export const checkJobsName = (db: Db): Promise<void> =>
  rejectNameCollisions(db, { [JOBS]: withoutField("leasedUntil") }, async () =>
    (await libraryCollection(db, JOBS).indexes()).some(
      ({ key }) => key.lane && key.dueAt,
    ),
  );

export async function ensureJobIndexes(db: Db): Promise<void> {
  const jobs = libraryCollection<JobDoc>(db, JOBS);
  await jobs.createIndex({ lane: 1, kind: 1, dueAt: 1 });
  await dropIndexes(jobs, ["lane_1_dueAt_1"]);
}

/** Another node may take a job this many milliseconds after the last renewal of its lease. */
export const LEASE_MS = 60_000;
/**
 * Up to this number, expired leases are considered accidents. Each further one doubles the lease, because the job
 * itself may be the cause.
 */
export const ACCIDENTS = 10;
/**
 * Limit for the lease, in milliseconds. A job that kills its process does so only once in this time.
 */
const LONGEST_LEASE_MS = 3_600_000;

/** The number of expired leases of a job, for our code and as an aggregation expression. */
const lapsesOf = ({ lapses = 0, token }: JobDoc): number =>
  lapses + (token === null ? 0 : 1);
const LAPSES = {
  $add: [{ $ifNull: ["$lapses", 0] }, { $cond: [{ $eq: ["$token", null] }, 0, 1] }],
};
/** The lease in milliseconds; requires `lapses`. */
const LEASE = {
  $min: [
    LONGEST_LEASE_MS,
    {
      $multiply: [
        LEASE_MS,
        { $pow: [2, { $max: [0, { $subtract: ["$lapses", ACCIDENTS] }] }] },
      ],
    },
  ],
};

export interface Claim {
  lane: string;
  kinds: readonly string[];
  /** The domain's clock. Leases use the server's. */
  now: Date;
}

/**
 * Claims the jobs of a lane that have been due longest. Uses majority reads, because the transaction that ends a job
 * may have a snapshot that is older than what only the primary knows.
 */
export async function claimJobs(
  jobs: Collection<JobDoc>,
  claim: Claim,
  most: number,
): Promise<JobDoc[]> {
  const token = randomUUID();
  const taken = [
    { $set: { lapses: LAPSES } },
    {
      $set: {
        leasedUntil: { $add: ["$$NOW", LEASE] },
        token,
        attempts: { $add: ["$attempts", 1] },
      },
    },
  ];
  const due = dueOf([claim.lane], claim);
  if (most > 1) return claimSeveral(jobs, due, most, token, taken);
  const job = await jobs.findOneAndUpdate(due, taken, {
    sort: { dueAt: 1 },
    returnDocument: "after",
  });
  return job ? [job] : [];
}

/** One of the jobs that can be claimed, if any. A single read, which costs much less than a claim in each lane. */
export const findDueJob = (
  jobs: Collection<JobDoc>,
  lanes: readonly string[],
  claim: Omit<Claim, "lane">,
): Promise<Pick<JobDoc, "kind"> | null> =>
  jobs.findOne(dueOf(lanes, claim), { projection: { kind: 1 } });

/** The earliest due time in these lanes, including that of running jobs. */
export async function firstDueAt(
  jobs: Collection<JobDoc>,
  lanes: readonly string[],
  kinds: readonly string[],
): Promise<Date | undefined> {
  const options = { sort: { dueAt: 1 }, projection: { dueAt: 1 } } as const;
  const own = jobsOf(lanes, kinds);
  const first = await jobs.findOne(own, options);
  if (!first || isDate(first.dueAt)) return first?.dueAt;
  // Release 1.0.0 stores a text or a number as it gets it. Those sort before all dates, and are never due.
  const dueAt = {
    $convert: { input: "$dueAt", to: "date", onError: "$$NOW", onNull: "$$NOW" },
  };
  await jobs.updateMany({ ...own, dueAt: { $not: { $type: "date" } } }, [
    { $set: { dueAt } },
  ]);
  return new Date(0);
}

const jobsOf = (lanes: readonly string[], kinds: readonly string[]): Filter<JobDoc> => ({
  // Jobs in the default lane have no lane field.
  lane: { $in: (lanes.includes(DEFAULT_LANE) ? [null, ...lanes] : lanes) as string[] },
  kind: { $in: kinds },
});

const dueOf = (
  lanes: readonly string[],
  { kinds, now }: Omit<Claim, "lane">,
): Filter<JobDoc> => ({
  ...jobsOf(lanes, kinds),
  dueAt: { $lte: now },
  $expr: { $lte: ["$leasedUntil", "$$NOW"] },
});

/** Reads the jobs, then claims those that are unchanged. */
async function claimSeveral(
  jobs: Collection<JobDoc>,
  due: Filter<JobDoc>,
  most: number,
  token: string,
  taken: Document[],
): Promise<JobDoc[]> {
  const found = await jobs.find(due, { sort: { dueAt: 1 }, limit: most }).toArray();
  if (found.length === 0) return [];
  const these = { _id: { $in: found.map(({ _id }) => _id) } };
  const unchanged = { ...these, $expr: { $in: ["$$ROOT", { $literal: found }] } };
  const { modifiedCount } = await jobs.updateMany(unchanged, taken);
  if (modifiedCount === found.length)
    return found.map((job) => ({
      ...job,
      token,
      attempts: job.attempts + 1,
      lapses: lapsesOf(job),
    }));
  return jobs.find({ ...these, token }, { sort: { dueAt: 1 } }).toArray();
}

/** Returns a claimed job without counting an attempt. @param dueAt default: as before */
export async function releaseJob(
  jobs: Collection<JobDoc>,
  { _id, token }: JobDoc,
  dueAt?: Date,
): Promise<void> {
  const back = { leasedUntil: new Date(0), token: null, ...(dueAt && { dueAt }) };
  const update = { $set: back, $inc: { attempts: -1 } };
  const { matchedCount } = await jobs.updateOne({ _id, token }, update);
  if (matchedCount === 0) await releaseReplacement(jobs, { _id, token });
}

/** Ends the lease of a run whose job was replaced, so that the new job can start. @returns whether the job was replaced */
export async function releaseReplacement(
  jobs: Collection<JobDoc>,
  { _id, token }: Pick<JobDoc, "_id" | "token">,
): Promise<boolean> {
  const replacement = { _id, token: null, replacedToken: token };
  const free = { $set: { leasedUntil: new Date(0), replacedToken: null } };
  return (await jobs.updateOne(replacement, free)).matchedCount > 0;
}
