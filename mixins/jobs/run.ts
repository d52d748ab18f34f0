/** One run of a claimed job: the work, and then its end, a later retry, or giving up. */

import type { Collection } from "mongodb";
import type { Backbone } from "../backbone.ts";
import type { Tools } from "../contracts/tools.ts";
import { deepCopy } from "../mongo/deep-copy.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import type { SharedItem } from "../outbox/batching/group-commit.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { continueRequest } from "../telemetry/propagation.ts";
import { activeSpan } from "../telemetry/span.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import { codeOf, isTransient } from "../util/errors/failure.ts";
import { rethrowFromApplication } from "../util/errors/origin.ts";
import { describeError, RecordedError, toErrorReport } from "../util/errors/report.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { later } from "../util/time/clock.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { Checkpoint } from "../util/values/checkpoint.ts";
import { groupBy } from "../util/values/records.ts";
import { closeEarlierRuns, keepFailedJob } from "./failed-jobs.ts";
import type { Gate } from "./gate.ts";
import {
  ACCIDENTS,
  type AnyJobKind,
  type AwaitedEvent,
  type IsEventPending,
  isUnavailableTooLong,
  type JobTools,
  type Retry,
  releaseJob,
  releaseReplacement,
  type Settle,
  unavailablePauseMs,
} from "./job.ts";
import { planRetry } from "./kinds.ts";
import {
  JobLostError,
  JobStoppedError,
  runLeased,
  type WithoutLimit,
} from "./run-limits.ts";
import {
  REPEAT_KEY,
  readSchedules,
  SCHEDULES,
  type ScheduleDoc,
} from "./stored-schedules.ts";

/** Jobs that started together usually end within this many milliseconds. */
const END_LINGER_MS = 10;
/** MongoDB ends a transaction after this many milliseconds. */
const END_TIMEOUT_MS = 60_000;
/** Earlier failures are not worth a warning. */
const TELL_FROM = 3;
/** A job that waits for an event looks again after this many milliseconds. */
const LOOK_AGAIN_MS = 10_000;
const CRASHED = { code: "JOB_CRASHED", message: "Its nodes have died during its runs." };

export interface RunOptions<O extends string> {
  service: O;
  backbone: Backbone;
  tools: Tools<O>;
  /** Interval at which the leases of running jobs are renewed, in milliseconds. */
  renewMs?: number;
  /** Answers the `waitsFor` of a kind. */
  isEventPending?: IsEventPending;
}

/** What a run or `giveUp` has returned, and how the job ends. */
interface Ending<O extends string> {
  job: JobDoc;
  end: unknown;
  /** Of the copy of the job that they were given, which `end` may use. */
  checkpoint: Checkpoint;
  keep?: ((tx: Tx<O>) => Promise<void>) | undefined;
  isCommitted?: boolean;
}

/** @throws JobLostError unless these runs still hold all their claims */
async function deleteClaimed<O extends string>(
  tx: Tx<O>,
  jobs: readonly JobDoc[],
): Promise<void> {
  const ends = [...groupBy(jobs, ({ token }) => token)].map(([token, claimed]) => ({
    deleteMany: { filter: { _id: { $in: claimed.map(({ _id }) => _id) }, token } },
  }));
  const { deletedCount } = await libraryCollection<JobDoc>(tx, JOBS).bulkWrite(ends);
  if (deletedCount < jobs.length) throw new JobLostError();
}

const endsLate = (): Error =>
  new JobTimeoutError(`The job's transaction took more than ${END_TIMEOUT_MS} ms.`);

export class JobRun<O extends string> {
  readonly #options: RunOptions<O>;
  readonly #kind: AnyJobKind<O>;
  /** As it was claimed. The program gets copies, which it may change. */
  readonly #job: JobDoc;
  readonly #tools: JobTools<O>;
  readonly #gate: Gate | undefined;
  readonly #stop = new AbortController();
  /** The job is done or given up. */
  hasEnded = false;
  /** The job was rescheduled during this run, and the new job may start now. */
  wasReplaced = false;
  /** The stored kind, if the job is a run of a schedule. */
  readonly #schedule: string | undefined;

  constructor(options: RunOptions<O>, kind: AnyJobKind<O>, stored: JobDoc, gate?: Gate) {
    const { backbone, service, tools } = options;
    this.#options = options;
    this.#kind = kind;
    this.#gate = gate;
    if (stored._id.startsWith(`${stored.kind}/${REPEAT_KEY}`))
      this.#schedule = stored.kind;
    this.#job = { ...stored, kind: kind.kind };
    this.#tools = {
      ...tools,
      call: continueRequest(tools.call, stored.cause, backbone.settings.metaKeys),
      throttle: async (ms) =>
        gate?.pause
          ? gate.pause(ms)
          : warnOnce(
              "BACKBONE_NO_LIMIT",
              `A job ${kind.kind} calls throttle, which has no effect; remedy: give its kind perSecond.`,
            ),
      // Events published by a job name the service as actor.
      store: backbone.store(service, { ...stored.cause, actorId: `system:${service}` }),
    };
  }

  get #jobs(): Collection<JobDoc> {
    return libraryCollection<JobDoc>(this.#tools.store.db, JOBS);
  }

  /** Aborts the signal of the work. That is no failure, and the job runs again. */
  stop(): void {
    this.#stop.abort(new JobStoppedError());
  }

  /** Never rejects. */
  async run(): Promise<void> {
    const { logger } = this.#tools;
    const job = this.#job;
    const { lapses = 0 } = job;
    if (lapses > ACCIDENTS)
      logger.error(
        `job ${job._id}: ${lapses} runs died, or took too long; it has more time now`,
      );
    let done = false;
    try {
      if (this.#schedule && (await this.#endIfObsolete(this.#schedule))) return;
      const { timeoutMs } = this.#kind;
      const limits = { timeoutMs, renewMs: this.#options.renewMs, stop: this.#stop };
      const ending = await runLeased(
        this.#jobs,
        job,
        limits,
        async (signal, withoutLimit) => {
          const tools = { ...this.#tools, signal };
          if (this.#kind.waitsFor && (await this.#mustWait(tools, withoutLimit)))
            return undefined;
          return this.#ask((own) => this.#kind.run(own, tools));
        },
      );
      if (!ending) {
        const dueAt = later(this.#options.backbone.clock(), LOOK_AGAIN_MS);
        return await releaseJob(this.#jobs, job, dueAt);
      }
      done = true;
      await this.#end({ ...ending, keep: async (tx) => this.#recordRun(tx, "done") });
      this.hasEnded = true;
    } catch (error) {
      if (error instanceof JobStoppedError) return;
      if (!(error instanceof JobLostError)) {
        activeSpan()?.failed(error);
        // MongoDB is unavailable. The lease expires, and the job runs again.
        await this.#failed(error, done).catch((again: unknown) => {
          logger.warn(
            `job ${job._id}: ${describeError(error)}; the failure could not be recorded (${codeOf(again)})`,
          );
        });
      }
      // If this fails, the new job starts when the lease has expired.
      this.wasReplaced = await releaseReplacement(this.#jobs, job).catch(() => false);
    }
  }

  async #mustWait(tools: JobTools<O>, withoutLimit: WithoutLimit): Promise<boolean> {
    const { end: event } = await this.#ask((own) => this.#kind.waitsFor?.(own, tools));
    const { isEventPending } = this.#options;
    if (!event || !isEventPending) return false;
    const { _id, token, dueAt } = this.#job;
    const search = async (): Promise<boolean> => {
      if (await isEventPending(event as AwaitedEvent, dueAt)) return true;
      // During the search, another job may have called `throttle`, or the event's handler may have unscheduled this one.
      if (await this.#gate?.isPaused?.()) return true;
      if (await this.#jobs.findOne({ _id, token })) return false;
      throw new JobLostError();
    };
    return withoutLimit(search());
  }

  /** Ends a job without running it, if the next run of its schedule is due or the schedule was removed. */
  async #endIfObsolete(_id: string): Promise<boolean> {
    const { store, logger } = this.#tools;
    const job = this.#job;
    if (job.isOvertaken) {
      await this.#giveUp(job.failures ?? 0, new RecordedError(job.lastError ?? CRASHED));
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
    if (!this.#schedule) return;
    if (result === "done") closeEarlierRuns(tx, this.#options.service, this.#job);
    const lastRun = { endedAt: tx.now, result };
    libraryCollection<ScheduleDoc>(tx, SCHEDULES).later.updateOne(
      { _id: this.#schedule },
      result === "done"
        ? { $set: { lastRun, failures: 0 } }
        : { $set: { lastRun }, $inc: { failures } },
    );
  }

  async #ask(program: (job: never) => unknown): Promise<Ending<O>> {
    const own = deepCopy(this.#job);
    try {
      const end = await program(own as never);
      return { job: this.#job, end, checkpoint: new Checkpoint(own) };
    } catch (error) {
      return rethrowFromApplication(error);
    }
  }

  /** @param done the work itself was completed, which the next run must know */
  async #failed(error: unknown, done: boolean): Promise<void> {
    const job = this.#job;
    const now = this.#options.backbone.clock();
    const failures = (job.failures ?? 0) + 1;
    // Outages and write conflicts do not count as failures.
    const retry: Retry | null =
      isTransient(error) && !isUnavailableTooLong(job, now)
        ? { inMs: unavailablePauseMs(job, now), free: true }
        : await planRetry(
            this.#kind,
            failures,
            error,
            deepCopy(job) as never,
            new Date(now),
          );
    if (retry === null) return this.#giveUp(failures, error);
    const { inMs, free } =
      typeof retry === "number" ? { inMs: retry, free: false } : retry;
    if (!free && failures >= TELL_FROM)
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
        $inc: { failures: free ? 0 : 1, attempts: free && !done ? -1 : 0 },
      },
    );
  }

  /** If `giveUp` fails, the job ends without it, and is kept in any case. */
  async #giveUp(failures: number, error: unknown): Promise<void> {
    const { logger, store } = this.#tools;
    const job = this.#job;
    this.hasEnded = true;
    const failure = { service: this.#options.service, job, failures, error };
    logger.warn(
      `job ${job._id}: given up after ${failures} failures (${describeError(error)})`,
    );
    const keep = async (tx: Tx<O>): Promise<void> => {
      this.#recordRun(tx, "failed", failures);
      if (this.#kind.keepFailed !== false) await keepFailedJob(tx, failure);
    };
    try {
      const asking = this.#ask((own) => this.#kind.giveUp(own, error));
      const ending = await withTimeout(END_TIMEOUT_MS, asking, endsLate);
      await this.#end({ ...ending, keep });
    } catch (again) {
      if (again instanceof JobLostError) return;
      // The lease expires, and the job gets another run and another end.
      if (isTransient(again) && (job.lapses ?? 0) < ACCIDENTS) throw again;
      logger.warn(`job ${job._id}: giveUp has failed too (${describeError(again)})`);
      await store.inTransaction(async (tx) => {
        await deleteClaimed(tx, [job]);
        this.#recordRun(tx, "failed", failures);
        await keepFailedJob(tx, { ...failure, giveUpError: toErrorReport(again) });
      });
    }
  }

  /** Stores the job's result and deletes the job in one transaction. @throws JobLostError */
  async #end(ending: Ending<O>): Promise<void> {
    const { store } = this.#tools;
    const { kind, endTogether } = this.#kind;
    const endAll = async (
      members: readonly SharedItem<O, Ending<O>>[],
    ): Promise<void> => {
      const [{ tx, item }] = members as [SharedItem<O, Ending<O>>];
      await deleteClaimed(
        tx,
        members.map(({ item }) => item.job),
      );
      for (const { tx, item } of members) {
        item.checkpoint.restore();
        await item.keep?.(tx);
        tx.afterCommit(() => Object.assign(item, { isCommitted: true }));
      }
      const ends = members.map(({ tx, item }) => ({ tx, end: item.end as never }));
      // Anything but a function is what the work happened to return, such as the answer of a mail server.
      const settle = async (): Promise<void> => {
        if (endTogether) await endTogether(ends);
        else if (typeof item.end === "function") await (item.end as Settle<O>)(tx);
      };
      await withTimeout(END_TIMEOUT_MS, settle(), endsLate);
    };
    const group = { group: `end of ${kind}`, lingerMs: END_LINGER_MS };
    if (endTogether) await store.inSharedTransaction(ending, endAll, group);
    else await store.inTransaction((tx) => endAll([{ tx, item: ending }]));
    if (ending.isCommitted) return;
    // A function that aborts its transaction has ended the job, without an effect.
    await store.inTransaction(async (tx) => {
      await deleteClaimed(tx, [ending.job]);
      await ending.keep?.(tx);
    });
  }
}
