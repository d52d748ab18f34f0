/**
 * The types of background jobs, and the queries that claim and release them. A job does work that has effects outside
 * MongoDB, or that must happen later. It is scheduled in a transaction, so it exists only if that transaction commits.
 * It runs at least once, on any node, at or after its due time.
 *
 * Each run holds a lease (a lock that expires) with a fencing token. The run's result is committed in the transaction
 * that deletes the job, and only if the run still has that token.
 */

import { randomUUID } from "node:crypto";
import type { Collection, Db, Document, Filter } from "mongodb";
import type { Untyped } from "../base/contracts/contract.ts";
import { dropIndexes } from "../base/mongo/drop-indexes.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { rejectNameCollisions, withoutField } from "../base/mongo/name-collisions.ts";
import type { ContextTools } from "../base/telemetry/background-run.ts";
import { backOff } from "../base/util/time/back-off.ts";
import { DAY_MS } from "../base/util/time/clock.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { BackgroundStore } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";

export interface JobTools<O extends string> extends ContextTools<O> {
  readonly store: BackgroundStore<O>;
  /**
   * Aborted when the job's function must stop: it has exceeded its time limit, another node has taken over the job, the
   * job was rescheduled, or this node is shutting down.
   */
  readonly signal?: AbortSignal;
  /**
   * Stops all jobs that share this job's rate limit (`perSecond`) from starting for `ms` milliseconds, on all nodes.
   * Use it when a provider responds with `Retry-After`.
   */
  readonly throttle?: (ms: number) => Promise<void>;
}

export interface Repeat {
  /** A cron expression with five fields, such as `30 6 * * 1-5`. An optional sixth field in front gives the second. */
  readonly cron: string;
  /**
   * The time zone of the expression, such as `Europe/Berlin`. The default is UTC and not the machine's zone, so that
   * all nodes agree.
   */
  readonly timeZone?: string | undefined;
}

/**
 * The milliseconds until a failed job runs again. With `free: true`, the failure was not the job's fault, and does not
 * count as one of its failures.
 */
export type Retry = number | { inMs: number; free: true };

/**
 * If a job has failed with outage errors (a server or service is unavailable) for this long, the job itself is the
 * likely cause. Such errors then count towards its limit of failures.
 */
const MAX_OUTAGE_MS = DAY_MS;

export type Unavailability = Pick<JobDoc, "awaySince">;

/**
 * Returns whether a job has been postponed by outages for more than a day (`awaySince` is when that began). Outage
 * errors then count as failures, so that the job can't wait forever.
 */
export const isUnavailableTooLong = ({ awaySince }: Unavailability, now: Date): boolean =>
  awaySince !== undefined && now.getTime() - awaySince.getTime() > MAX_OUTAGE_MS;

/**
 * Returns the delay before a job is retried during an outage. It equals the outage's duration so far, but is at least a
 * second and at most a minute.
 */
export const unavailablePauseMs = ({ awaySince }: Unavailability, now: Date): number =>
  Math.min(60_000, Math.max(1_000, awaySince ? now.getTime() - awaySince.getTime() : 0));

/**
 * Stores a job's result, in the transaction that deletes the job. It may be called several times, because the
 * transaction can be retried.
 */
export type Settle<O extends string> = (tx: Tx<O>) => Promise<void>;

/**
 * One of several finished jobs whose results are stored in one transaction. `end` is the value that the job's `run` or
 * `giveUp` function has returned. Publish this job's events through this `tx`, so that they are attributed to the job.
 */
export interface End<O extends string, E> {
  readonly tx: Tx<O>;
  readonly end: E;
}

/** Stores the results of several jobs in one transaction, so that one write can serve all of them. */
export type EndTogether<O extends string, E> = (
  ends: readonly End<O, E>[],
) => Promise<void>;

export interface AwaitedEvent {
  /** The exact name of an event type that the service consumes, without wildcards. */
  readonly eventType: string;
  /** Returns whether an event with this payload concerns the job. */
  readonly where: (payload: Untyped) => boolean;
}

/**
 * Returns whether a matching event exists that the service has not handled yet. It finds at least all events that were
 * committed before `dueAt`.
 */
export type IsEventPending = (event: AwaitedEvent, dueAt: Date) => Promise<boolean>;

interface JobKindBase<O extends string, D extends object, E> {
  readonly kind: string;
  /** The time limit of one run in milliseconds. A run that takes longer counts as a failure. Default: one hour. */
  readonly timeoutMs?: number;
  /**
   * How many jobs of this type run at the same time on one node. Jobs in a pool's lane have the pool's limit instead.
   * Default: 4.
   */
  readonly concurrency?: number;
  /** How many jobs of this type may start in a second, on all nodes together. */
  readonly perSecond?: number | undefined;
  /** A cron schedule. The library creates a job for each scheduled time, and passes that time as `data.dueAt`. */
  readonly repeat?: Repeat | undefined;
  /** A sentence that tells an operator what stops if they pause this job type. */
  readonly whilePaused?: string | undefined;
  /**
   * Whether a permanently failed job is kept for an operator. Set it to false if `giveUp` already stores what operators
   * need. Default: true.
   */
  readonly keepFailed?: boolean;
  /**
   * Names an event that the job must wait for. For example, a job that cancels an unpaid order waits for a payment
   * event that is already on its way. The job is postponed while such an event has been committed, but the service has
   * not handled it yet.
   */
  waitsFor?(
    job: JobDoc<D>,
    tools: JobTools<O>,
  ): AwaitedEvent | undefined | Promise<AwaitedEvent | undefined>;
  /**
   * Does the job's work. It may run again after a crash, so pass the job's `_id` as an idempotency key to any external
   * system that supports one.
   */
  run(job: JobDoc<D>, tools: JobTools<O>): Promise<E>;
  /**
   * Returns the milliseconds until the next run after this many failures, or null to let the job fail permanently.
   * @param now the current time according to the application's clock
   */
  retryAfter(failures: number, error: unknown, job: JobDoc<D>, now: Date): Retry | null;
  giveUp(job: JobDoc<D>, error: unknown): E;
}

/**
 * A job type. `D` is the type of its data, and `E` is what a run returns. Each job's result is stored in a separate
 * transaction, unless the type has `endTogether`.
 */
export type JobKind<
  O extends string,
  D extends object = never,
  E = Settle<O>,
> = JobKindBase<O, D, E> &
  (E extends Settle<O>
    ? { readonly endTogether?: never }
    : { readonly endTogether: EndTogether<O, E> });

/** A job type with any data and any result. */
export interface AnyJobKind<O extends string> extends JobKindBase<O, never, unknown> {
  readonly endTogether?: EndTogether<O, never>;
}

/**
 * Options for a job type that is retried without a limit. Use them for jobs that need only the application's own
 * databases and services, and so succeed in the end.
 */
export const untilDone = {
  retryAfter: (failures: number): Retry => backOff(failures, 1_000, 60_000),
  giveUp: () => async () => {},
};

/**
 * Checks that the collection for jobs doesn't hold the application's own documents.
 * @throws SetupError if the application has its own collection with that name
 */
export const checkJobsCollection = (db: Db): Promise<void> =>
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

/**
 * The length of a job's lease, the lock that a running job keeps renewing. Another node may take over the job this long
 * after the last renewal.
 */
export const LEASE_MS = 60_000;
/**
 * How often a job's lease may expire before the job itself is suspected of crashing or blocking its node. The job's
 * field `lapses` counts these expiries. Each further expiry doubles the length of the job's lease.
 */
export const TOLERATED_LAPSES = 10;
/** The longest lease. So a job that keeps crashing its process ends up doing that only once an hour. */
const MAX_LEASE_MS = 3_600_000;

/**
 * Returns the new value of `lapses`, the number of a job's expired leases, for a job that is being claimed. If the job
 * still has a token, its last lease was never released, which counts as one more expiry. `LAPSES_EXPR` computes the
 * same in MongoDB.
 */
const countLapses = ({ lapses = 0, token }: JobDoc): number =>
  lapses + (token === null ? 0 : 1);
const LAPSES_EXPR = {
  $add: [{ $ifNull: ["$lapses", 0] }, { $cond: [{ $eq: ["$token", null] }, 0, 1] }],
};
/**
 * An aggregation expression for the length of a job's lease, which doubles with each expired lease beyond
 * `TOLERATED_LAPSES`. It must be evaluated after `lapses`, the count of expired leases, has been updated.
 */
const LEASE_MS_EXPR = {
  $min: [
    MAX_LEASE_MS,
    {
      $multiply: [
        LEASE_MS,
        { $pow: [2, { $max: [0, { $subtract: ["$lapses", TOLERATED_LAPSES] }] }] },
      ],
    },
  ],
};

export interface ClaimCriteria {
  lane: string;
  kinds: readonly string[];
  /** The application's clock, which decides whether jobs are due. Leases use MongoDB's clock instead. */
  now: Date;
}

/**
 * Claims up to `maxCount` due jobs of a lane (a job queue) for this node, oldest first. Each job gets a lease and a new
 * fencing token. The collection must use majority reads, because the transaction that later deletes a job may not see
 * writes that only the primary has.
 */
export async function claimJobs(
  jobs: Collection<JobDoc>,
  criteria: ClaimCriteria,
  maxCount: number,
): Promise<JobDoc[]> {
  const token = randomUUID();
  const claimUpdate = [
    { $set: { lapses: LAPSES_EXPR } },
    {
      $set: {
        leasedUntil: { $add: ["$$NOW", LEASE_MS_EXPR] },
        token,
        attempts: { $add: ["$attempts", 1] },
      },
    },
  ];
  const dueFilter = buildDueFilter([criteria.lane], criteria);
  if (maxCount > 1) return claimSeveral(jobs, dueFilter, maxCount, token, claimUpdate);
  const job = await jobs.findOneAndUpdate(dueFilter, claimUpdate, {
    sort: { dueAt: 1 },
    returnDocument: "after",
  });
  return job ? [job] : [];
}

/**
 * Returns any one due job that no node is running, or null if there is none. This single read is much cheaper than
 * trying to claim a job in each lane (job queue).
 */
export const findDueJob = (
  jobs: Collection<JobDoc>,
  lanes: readonly string[],
  criteria: Omit<ClaimCriteria, "lane">,
): Promise<Pick<JobDoc, "kind"> | null> =>
  jobs.findOne(buildDueFilter(lanes, criteria), { projection: { kind: 1 } });

/** Returns the earliest due time of the jobs with these lanes and types, including jobs that are running. */
export async function findEarliestDueAt(
  jobs: Collection<JobDoc>,
  lanes: readonly string[],
  kinds: readonly string[],
): Promise<Date | undefined> {
  const options = { sort: { dueAt: 1 }, projection: { dueAt: 1 } } as const;
  return (await jobs.findOne(buildJobFilter(lanes, kinds), options))?.dueAt;
}

const buildJobFilter = (
  lanes: readonly string[],
  kinds: readonly string[],
): Filter<JobDoc> => ({
  // null matches the jobs in the default lane, which have no field `lane`.
  lane: { $in: (lanes.includes(DEFAULT_LANE) ? [null, ...lanes] : lanes) as string[] },
  kind: { $in: kinds },
});

const buildDueFilter = (
  lanes: readonly string[],
  { kinds, now }: Omit<ClaimCriteria, "lane">,
): Filter<JobDoc> => ({
  ...buildJobFilter(lanes, kinds),
  dueAt: { $lte: now },
  $expr: { $lte: ["$leasedUntil", "$$NOW"] },
});

/**
 * Claims several jobs at once. It reads the due jobs, and then claims those that no other node has changed in the
 * meantime.
 */
async function claimSeveral(
  jobs: Collection<JobDoc>,
  dueFilter: Filter<JobDoc>,
  maxCount: number,
  token: string,
  claimUpdate: Document[],
): Promise<JobDoc[]> {
  const candidates = await jobs
    .find(dueFilter, { sort: { dueAt: 1 }, limit: maxCount })
    .toArray();
  if (candidates.length === 0) return [];
  const idFilter = { _id: { $in: candidates.map(({ _id }) => _id) } };
  const unchangedFilter = {
    ...idFilter,
    $expr: { $in: ["$$ROOT", { $literal: candidates }] },
  };
  const { modifiedCount } = await jobs.updateMany(unchangedFilter, claimUpdate);
  if (modifiedCount === candidates.length)
    return candidates.map((job) => ({
      ...job,
      token,
      attempts: job.attempts + 1,
      lapses: countLapses(job),
    }));
  return jobs.find({ ...idFilter, token }, { sort: { dueAt: 1 } }).toArray();
}

/**
 * Gives up the claim on a job, so that any node can claim it again. This does not count as an attempt.
 * @param dueAt a new due time. By default, the job keeps its due time.
 */
export async function releaseJob(
  jobs: Collection<JobDoc>,
  { _id, token }: JobDoc,
  dueAt?: Date,
): Promise<void> {
  const releasedFields = {
    leasedUntil: new Date(0),
    token: null,
    ...(dueAt && { dueAt }),
  };
  const update = { $set: releasedFields, $inc: { attempts: -1 } };
  const { matchedCount } = await jobs.updateOne({ _id, token }, update);
  if (matchedCount === 0) await releaseReplacement(jobs, { _id, token });
}

/**
 * Lets a job start that was rescheduled while it was running. The new job has inherited the lease of the running one,
 * so that the two can't overlap. Call this when the old execution has ended, to release that lease.
 * @returns whether the job had been rescheduled during that execution
 */
export async function releaseReplacement(
  jobs: Collection<JobDoc>,
  { _id, token }: Pick<JobDoc, "_id" | "token">,
): Promise<boolean> {
  const replacement = { _id, token: null, replacedToken: token };
  const releaseUpdate = { $set: { leasedUntil: new Date(0), replacedToken: null } };
  return (await jobs.updateOne(replacement, releaseUpdate)).matchedCount > 0;
}
