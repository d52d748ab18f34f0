/** Runs one claimed job. Afterwards it stores the job's result, schedules a retry, or lets the job fail permanently. */

import type { Collection } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { ServiceTools } from "../base/contracts/tools.ts";
import { deepCopy } from "../base/mongo/deep-copy.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { BackgroundRun } from "../base/telemetry/background-run.ts";
import { activeSpan } from "../base/telemetry/span.ts";
import { JobTimeoutError } from "../base/util/errors/errors.ts";
import { getErrorCode, isTransient } from "../base/util/errors/failure.ts";
import { rethrowFromApplication } from "../base/util/errors/origin.ts";
import {
  describeError,
  logStack,
  RecordedError,
  toErrorReport,
} from "../base/util/errors/report.ts";
import { isDelay, later } from "../base/util/time/clock.ts";
import { withTimeout } from "../base/util/time/in-time.ts";
import { Checkpoint } from "../base/util/values/checkpoint.ts";
import { getField } from "../base/util/values/get-field.ts";
import type { SharedItem } from "../outbox/batching/group-commit.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { BackgroundStore } from "../outbox/store.ts";
import type { Tx } from "../outbox/tx.ts";
import { closeEarlierRuns, keepFailedJob } from "./failed-jobs.ts";
import {
  type AnyJobKind,
  type AwaitedEvent,
  type IsEventPending,
  isUnavailableTooLong,
  type JobTools,
  type Retry,
  releaseJob,
  releaseReplacement,
  type Settle,
  TOLERATED_LAPSES,
  unavailablePauseMs,
} from "./job.ts";
import { planRetry } from "./kinds.ts";
import type { RateLimiter } from "./rate-gate.ts";
import {
  JobLostError,
  JobStoppedError,
  runWithLease,
  type SuspendTimeout,
} from "./run-limits.ts";
import {
  REPEAT_KEY,
  readSchedules,
  SCHEDULES,
  type ScheduleDoc,
} from "./stored-schedules.ts";

/**
 * How long a finished job waits for others, to store their results in one transaction (`endTogether`). Jobs that
 * started together usually finish within this time.
 */
const RESULT_LINGER_MS = 10;
/** The time limit for storing a job's result. It equals MongoDB's own limit for a transaction. */
const RESULT_TIMEOUT_MS = 60_000;
/** A job's retries are logged only from its third failure on, because a few failures are normal. */
const MIN_FAILURES_TO_LOG = 3;
/** A job that is waiting for an event (`waitsFor`) is postponed by this time, and then checks again. */
const EVENT_RECHECK_MS = 10_000;
const CRASH_REPORT = {
  code: "JOB_CRASHED",
  message: "Its nodes have died during its runs.",
};

export interface RunOptions<O extends string> {
  service: O;
  backbone: Backbone;
  tools: ServiceTools<O>;
  /** How often the leases of running jobs are renewed. */
  renewMs?: number;
  /** Checks whether the event that a job type's `waitsFor` names is still on its way to the service. */
  isEventPending?: IsEventPending;
}

/**
 * The value that a job's `run` or `giveUp` function has returned, together with the data needed to store that result
 * and delete the job.
 */
interface RunOutcome<O extends string> {
  job: JobDoc;
  result: unknown;
  background: BackgroundRun;
  /**
   * A snapshot of the job object that was passed to the application's function. The code that stores the result may
   * change that object, so the snapshot is restored before each attempt of the transaction that stores it.
   */
  checkpoint: Checkpoint;
  /**
   * Writes the library's own records in the transaction that deletes the job: the result of a recurring job, or the
   * entry in the list of failed jobs.
   */
  recordOutcome?: ((tx: Tx<O>) => Promise<void>) | undefined;
  isCommitted?: boolean;
}

/**
 * Deletes finished jobs, provided that each still has the fencing token with which this node claimed it.
 * @throws JobLostError if one of them was taken over by another node, or was rescheduled or cancelled
 */
async function deleteClaimed<O extends string>(
  tx: Tx<O>,
  jobs: readonly JobDoc[],
): Promise<void> {
  const deletions = [...Map.groupBy(jobs, ({ token }) => token)].map(
    ([token, claimedJobs]) => ({
      deleteMany: { filter: { _id: { $in: claimedJobs.map(({ _id }) => _id) }, token } },
    }),
  );
  const { deletedCount } = await libraryCollection<JobDoc>(tx, JOBS).bulkWrite(deletions);
  if (deletedCount < jobs.length) throw new JobLostError();
}

const createResultTimeoutError = (): Error =>
  new JobTimeoutError(`The job's transaction took more than ${RESULT_TIMEOUT_MS} ms.`);

type Pausable = Pick<RateLimiter, "pause" | "isPaused">;

export class JobRun<O extends string> {
  readonly #options: RunOptions<O>;
  readonly #kind: AnyJobKind<O>;
  /** The job as it was claimed. The application's functions get copies, so that they can't change it. */
  readonly #job: JobDoc;
  readonly #tools: ServiceTools<O>;
  readonly #store: BackgroundStore<O>;
  readonly #rateLimiter: Pausable | undefined;
  readonly #stop = new AbortController();
  /** Whether the job has succeeded or failed permanently, so that it will not run again. */
  hasEnded = false;
  /** Whether the job was rescheduled during this run. The new job may start as soon as this run is over. */
  wasReplaced = false;
  /** The id of the schedule that has created this job, if any. It equals the job's stored `kind`. */
  readonly #scheduleId: string | undefined;

  constructor(
    options: RunOptions<O>,
    kind: AnyJobKind<O>,
    storedJob: JobDoc,
    rateLimiter?: Pausable,
  ) {
    const { backbone, service, tools } = options;
    this.#options = options;
    this.#kind = kind;
    this.#rateLimiter = rateLimiter;
    if (storedJob._id.startsWith(`${storedJob.kind}/${REPEAT_KEY}`))
      this.#scheduleId = storedJob.kind;
    this.#job = { ...storedJob, kind: kind.kind };
    this.#tools = tools;
    // The events that a job publishes have the service as their actor, not the user who caused the job.
    this.#store = backbone.store(service, {
      ...storedJob.cause,
      actorId: `system:${service}`,
    });
  }

  get #jobs(): Collection<JobDoc> {
    return libraryCollection<JobDoc>(this.#store.db, JOBS);
  }

  /** Aborts the run, because the node is shutting down. This doesn't count as a failure, and the job runs again later. */
  stop(): void {
    this.#stop.abort(new JobStoppedError());
  }

  /** Runs the job and stores its outcome. The promise never rejects, because errors are stored or logged. */
  async run(): Promise<void> {
    const { logger, self } = this.#tools;
    const job = this.#job;
    const { lapses = 0 } = job;
    if (lapses > TOLERATED_LAPSES)
      logger.error(
        `job ${job._id}: ${lapses} runs died, or took too long; it has more time now`,
      );
    let isWorkDone = false;
    try {
      if (this.#scheduleId && (await this.#endIfObsolete(this.#scheduleId))) return;
      const { timeoutMs } = this.#kind;
      const limits = { timeoutMs, renewMs: this.#options.renewMs, stop: this.#stop };
      const outcome = await runWithLease(
        this.#jobs,
        job,
        limits,
        async (signal, suspendTimeout) => {
          if (this.#kind.waitsFor && (await this.#mustWait(signal, suspendTimeout)))
            return undefined;
          return this.#callApplication((jobCopy, run) =>
            run.execute(() =>
              this.#kind.run.call(self, jobCopy, this.#createTools(run, signal)),
            ),
          );
        },
      );
      if (!outcome) {
        const dueAt = later(this.#options.backbone.clock(), EVENT_RECHECK_MS);
        return await releaseJob(this.#jobs, job, dueAt);
      }
      isWorkDone = true;
      await this.#commitOutcome({
        ...outcome,
        recordOutcome: async (tx) => this.#recordRun(tx, "done"),
      });
      this.hasEnded = true;
    } catch (error) {
      if (error instanceof JobStoppedError) return;
      if (!(error instanceof JobLostError)) {
        activeSpan()?.failed(error);
        // If the failure can't be recorded, MongoDB is probably down. The job then runs again when its lease expires.
        await this.#handleFailure(error, isWorkDone).catch((recordError: unknown) => {
          logger.warn(
            `job ${job._id}: ${describeError(error)}; the failure could not be recorded (${getErrorCode(recordError)})`,
          );
        });
      }
      // If the job was rescheduled during this run, let the new job start. Should that fail, it starts when the lease
      // expires.
      this.wasReplaced = await releaseReplacement(this.#jobs, job).catch(() => false);
    }
  }

  #createTools(run: BackgroundRun, signal: AbortSignal): JobTools<O> {
    const throttle = (ms: number): Promise<void> => {
      // It throws instead of rejecting, because a rejection that nobody awaits would end the process.
      if (!isDelay(ms))
        throw new TypeError(
          `throttle has got ${String(ms)}; remedy: give a number of milliseconds, up to a year.`,
        );
      return Promise.resolve(this.#rateLimiter?.pause?.(Math.max(0, ms)));
    };
    return run.createTools(this.#tools, { store: this.#store, signal, throttle });
  }

  #describeRun({ kind: name, data, cause }: JobDoc): BackgroundRun {
    return new BackgroundRun(
      { service: this.#tools.self, name, method: "run" },
      data,
      cause,
    );
  }

  async #mustWait(signal: AbortSignal, suspendTimeout: SuspendTimeout): Promise<boolean> {
    const { result: event } = await this.#callApplication((jobCopy, run) =>
      this.#kind.waitsFor?.call(
        this.#tools.self,
        jobCopy,
        this.#createTools(run, signal),
      ),
    );
    const { isEventPending } = this.#options;
    if (!event || !isEventPending) return false;
    const { _id, token, dueAt } = this.#job;
    const search = async (): Promise<boolean> => {
      if (await isEventPending(event as AwaitedEvent, dueAt)) return true;
      // The search for the awaited event may have taken long, so check again that the job may start. Meanwhile another
      // job may have paused the rate limit with `throttle`, or the event's handler may have cancelled this job.
      if (await this.#rateLimiter?.isPaused?.()) return true;
      if (await this.#jobs.findOne({ _id, token })) return false;
      throw new JobLostError();
    };
    return suspendTimeout(search());
  }

  /**
   * Ends a recurring job without running it, and returns true, in two cases:
   * - The job has failed before, and its schedule's next time has come (`isOvertaken`). It then fails permanently.
   * - Its schedule was removed. It is then deleted.
   */
  async #endIfObsolete(_id: string): Promise<boolean> {
    const [store, { logger }] = [this.#store, this.#tools];
    const job = this.#job;
    if (job.isOvertaken) {
      await this.#giveUp(
        job.failures ?? 0,
        new RecordedError(job.lastError ?? CRASH_REPORT),
      );
      return true;
    }
    if (this.#kind.repeat || job.isRequested) return false;
    const [schedule] = await readSchedules(store.db, this.#options.backbone.reports, {
      _id,
    });
    if (schedule?.state !== "removed") return false;
    await store.inTransaction((tx) => deleteClaimed(tx, [job]));
    logger.info(`job ${job._id}: dropped, because its schedule was removed`);
    return true;
  }

  #recordRun(tx: Tx<O>, result: "done" | "failed", failures = 0): void {
    if (!this.#scheduleId) return;
    if (result === "done") closeEarlierRuns(tx, this.#options.service, this.#job);
    const lastRun = { endedAt: tx.now, result };
    libraryCollection<ScheduleDoc>(tx, SCHEDULES).later.updateOne(
      { _id: this.#scheduleId },
      result === "done"
        ? { $set: { lastRun, failures: 0 } }
        : { $set: { lastRun }, $inc: { failures } },
    );
  }

  async #callApplication(
    callback: (job: never, run: BackgroundRun) => unknown,
  ): Promise<RunOutcome<O>> {
    const jobCopy = deepCopy(this.#job) as JobDoc;
    const background = this.#describeRun(jobCopy);
    try {
      const result = await background.enter(() => callback(jobCopy as never, background));
      return { job: this.#job, result, background, checkpoint: new Checkpoint(jobCopy) };
    } catch (error) {
      return rethrowFromApplication(error);
    }
  }

  /**
   * Records that the job has failed, and then either schedules a retry or lets the job fail permanently.
   * @param isWorkDone true if the job's function succeeded, and only storing its result failed. The job's `attempts` is
   * then not reduced after an outage, so the retry can tell that the work may already have been done.
   */
  async #handleFailure(error: unknown, isWorkDone: boolean): Promise<void> {
    const job = this.#job;
    const now = this.#options.backbone.clock();
    const failures = (job.failures ?? 0) + 1;
    if (failures === 1 && !isTransient(error)) logStack(this.#tools.logger, error);
    const retry = await this.#planRetry(failures, error, now);
    if (!getField(retry, "free"))
      void this.#describeRun(deepCopy(job) as JobDoc).reportFailure(error);
    if (retry === null) return this.#giveUp(failures, error);
    const { inMs, free } =
      typeof retry === "number" ? { inMs: retry, free: false } : retry;
    if (!free && failures >= MIN_FAILURES_TO_LOG)
      this.#tools.logger.warn(
        `job ${job._id}: failed ${failures} times (${describeError(error)}), tried again in ${inMs} ms`,
      );
    await this.#jobs.updateOne(
      { _id: job._id, token: job.token },
      {
        $set: {
          dueAt: later(now, inMs),
          leasedUntil: new Date(0),
          token: null,
          lastError: { ...toErrorReport(error), at: now },
          ...(free && { awaySince: job.awaySince ?? now }),
        },
        ...(!free && !isTransient(error) && { $unset: { awaySince: 1 } }),
        $inc: { failures: free ? 0 : 1, attempts: free && !isWorkDone ? -1 : 0 },
      },
    );
  }

  /**
   * An outage or a write conflict is not the job's fault, so its retry is `free`: it doesn't count as a failure. That
   * ends once such errors have lasted for more than a day.
   */
  async #planRetry(failures: number, error: unknown, now: Date): Promise<Retry | null> {
    const job = this.#job;
    if (isTransient(error) && !isUnavailableTooLong(job, now))
      return { inMs: unavailablePauseMs(job, now), free: true };
    const kind = {
      kind: job.kind,
      retryAfter: this.#kind.retryAfter?.bind(this.#tools.self),
    };
    return planRetry(kind, failures, error, deepCopy(job) as never, new Date(now));
  }

  /**
   * Lets the job fail permanently, and stores the result of its type's `giveUp` function. If `giveUp` fails too, the
   * job still ends, and is kept for an operator even with `keepFailed: false`.
   * @throws an outage or a write conflict. The job then stays, and runs again when its lease expires
   */
  async #giveUp(failures: number, error: unknown): Promise<void> {
    const { logger, self } = this.#tools;
    const job = this.#job;
    this.hasEnded = true;
    const failure = { service: this.#options.service, job, failures, error };
    logger.warn(
      `job ${job._id}: given up after ${failures} failures (${describeError(error)})`,
    );
    const recordOutcome = async (tx: Tx<O>): Promise<void> => {
      this.#recordRun(tx, "failed", failures);
      if (this.#kind.keepFailed !== false) await keepFailedJob(tx, failure);
    };
    try {
      const giveUpCall = this.#callApplication((jobCopy) =>
        this.#kind.giveUp.call(self, jobCopy, error),
      );
      const outcome = await withTimeout(
        RESULT_TIMEOUT_MS,
        giveUpCall,
        createResultTimeoutError,
      );
      await this.#commitOutcome({ ...outcome, recordOutcome });
    } catch (giveUpError) {
      if (giveUpError instanceof JobLostError) return;
      // If an outage or a write conflict has kept the failure from being stored, the job is left as it is. It runs
      // again when its lease expires, and can be given up then. This is allowed only until its lease has expired
      // (`lapses`) too often.
      if (isTransient(giveUpError) && (job.lapses ?? 0) < TOLERATED_LAPSES)
        throw giveUpError;
      logger.warn(
        `job ${job._id}: giveUp has failed too (${describeError(giveUpError)})`,
      );
      await this.#store.inTransaction(async (tx) => {
        await deleteClaimed(tx, [job]);
        this.#recordRun(tx, "failed", failures);
        await keepFailedJob(tx, { ...failure, giveUpError: toErrorReport(giveUpError) });
      });
    }
  }

  /**
   * Stores the job's result and deletes the job, in one transaction.
   * @throws JobLostError if this run has lost its claim on the job
   */
  async #commitOutcome(outcome: RunOutcome<O>): Promise<void> {
    const [store, { self }] = [this.#store, this.#tools];
    const { kind, endTogether } = this.#kind;
    const storeResults = async (
      members: readonly SharedItem<O, RunOutcome<O>>[],
    ): Promise<void> => {
      const [{ tx, item }] = members as [SharedItem<O, RunOutcome<O>>];
      await deleteClaimed(
        tx,
        members.map(({ item }) => item.job),
      );
      for (const { tx, item } of members) {
        item.checkpoint.restore();
        await item.recordOutcome?.(tx);
        tx.afterCommit(() => Object.assign(item, { isCommitted: true }));
      }
      const ends = members.map(({ tx, item }) => ({ tx, end: item.result as never }));
      // Without `endTogether`, a result that is not a function is ignored. It is just what `run` happened to return,
      // such as a mail server's response.
      const runResultCallback = async (): Promise<void> => {
        if (endTogether) await endTogether.call(self, ends);
        else if (typeof item.result === "function")
          await item.background.enter(() => (item.result as Settle<O>).call(self, tx));
      };
      await withTimeout(RESULT_TIMEOUT_MS, runResultCallback(), createResultTimeoutError);
    };
    const group = { group: `end of ${kind}`, lingerMs: RESULT_LINGER_MS };
    if (endTogether) await store.inSharedTransaction(outcome, storeResults, group);
    else await store.inTransaction((tx) => storeResults([{ tx, item: outcome }]));
    if (outcome.isCommitted) return;
    // The application's function has aborted the transaction. Its result is then not stored, but the job must still be
    // deleted.
    await store.inTransaction(async (tx) => {
      await deleteClaimed(tx, [outcome.job]);
      await outcome.recordOutcome?.(tx);
    });
  }
}
