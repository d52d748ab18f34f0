/** Runs a service's jobs in separate pools, so that one pool can't block another. */

import type { Backbone } from "../backbone.ts";
import type { Tools } from "../contracts/tools.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { registerKinds, storedKind } from "../outbox/job-kinds.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { Member } from "../outbox/store.ts";
import type { Tx } from "../outbox/transaction.ts";
import { continueRequest, continueTrace } from "../telemetry/propagation.ts";
import { activeSpan, inSpan } from "../telemetry/span.ts";
import { codeOf, isPassing, messageOfError } from "../util/errors/failure.ts";
import type { Worker } from "../util/process/activity.ts";
import { withLogContext } from "../util/process/log-context.ts";
import { later } from "../util/time/clock.ts";
import { groupBy } from "../util/values/tables.ts";
import type { JobTools } from "./job.ts";
import {
  ACCIDENTS,
  type AnyJobKind,
  awayPauseMs,
  claimJobs,
  ensureJobIndexes,
  firstDueAt,
  hasDueJob,
  isAwayTooLong,
  type Retry,
  releaseJob,
  type Settle,
} from "./job.ts";
import { planRetry } from "./kinds.ts";
import { NextDue } from "./next-due.ts";
import { JobPool, type PoolOptions } from "./pool.ts";
import { JobLostError, runLeased } from "./run-limits.ts";
import { jobSpan } from "./trace.ts";

const DEFAULT_POOL: PoolOptions = { concurrency: 4, lanes: { [DEFAULT_LANE]: 1 } };
/** Jobs that started together usually end within this many milliseconds. */
const END_LINGER_MS = 10;
/** Earlier failures are not worth a warning. */
const TELL_FROM = 3;

/** @throws JobLostError unless these runs still hold all their claims */
async function deleteClaimed<O extends string>(
  tx: Tx<O>,
  jobs: readonly JobDoc[],
): Promise<void> {
  const ends = [...groupBy(jobs, ({ token }) => token)].map(([token, claimed]) => ({
    deleteMany: { filter: { _id: { $in: claimed.map(({ _id }) => _id) }, token } },
  }));
  const { deletedCount } = await ownCollection<JobDoc>(tx, JOBS).bulkWrite(ends);
  if (deletedCount < jobs.length) throw new JobLostError();
}

export interface JobRunnerOptions<O extends string> {
  service: O;
  backbone: Backbone;
  tools: Tools<O>;
  /** Pools in addition to the default one, which has one lane and runs four jobs at a time. */
  pools?: readonly PoolOptions[];
  /** Interval at which the leases of running jobs are renewed, in milliseconds. */
  renewMs?: number;
  /** Wraps each run, and the function that gets its last transaction. */
  enter?: <R>(tx: Tx<O> | undefined, work: () => R) => R;
}

export class JobRunner<O extends string> implements Worker {
  readonly #options: JobRunnerOptions<O>;
  /** By the name under which their jobs are stored. */
  readonly #kinds = new Map<string, AnyJobKind<O>>();
  readonly #pools: readonly JobPool[];
  readonly #poolOf = new Map<string, JobPool>();
  /** The jobs that are running. */
  readonly #begun = new Set<JobDoc>();
  readonly #nextDue = new NextDue(() =>
    firstDueAt(this.#jobs, [...this.#poolOf.keys()], [...this.#kinds.keys()]),
  );
  #running = false;
  #hasIndexes = false;

  constructor(options: JobRunnerOptions<O>) {
    this.#options = options;
    const { tools, pools = [] } = options;
    const work = {
      logger: tools.logger,
      hasDue: async (lanes: readonly string[]) =>
        (await this.#nextDue.isReached(options.backbone.clock())) &&
        hasDueJob(this.#jobs, lanes, this.#wanted()),
      claim: (lane: string, most: number) =>
        claimJobs(this.#jobs, { lane, ...this.#wanted() }, most),
      // After a failure, the job is still there.
      run: (job: JobDoc) => this.#run(job).finally(() => this.#nextDue.expect(job.dueAt)),
      release: (job: JobDoc) =>
        releaseJob(this.#jobs, job).finally(() => this.#nextDue.expect(job.dueAt)),
    };
    this.#pools = [DEFAULT_POOL, ...pools].map((pool) => {
      const made = new JobPool(pool, work);
      for (const lane of Object.keys(pool.lanes)) this.#poolOf.set(lane, made);
      return made;
    });
    options.backbone.addWaker(options.service, (lane) => {
      const pool = this.#poolOf.get(lane);
      if (!pool) return undefined;
      return (dueAt, isDue) => {
        this.#nextDue.expect(dueAt);
        if (isDue) pool.add(lane);
      };
    });
  }

  /** Call it before `start`. */
  add(kind: AnyJobKind<O>): this {
    this.#kinds.set(kind.kind, kind);
    return this;
  }

  get #jobs() {
    const { backbone, service } = this.#options;
    return ownCollection<JobDoc>(backbone.database(service), JOBS);
  }

  #wanted(): { kinds: string[]; now: Date } {
    return { kinds: [...this.#kinds.keys()], now: this.#options.backbone.clock() };
  }

  busy(): string | undefined {
    if (!this.#pools.some((pool) => pool.isBusy)) return undefined;
    const ids = [...this.#begun].map(({ _id }) => _id);
    return `${this.#options.service} runs jobs: ${ids.join(", ") || "about to begin"}`;
  }

  async waiting(): Promise<string | undefined> {
    const lanes = this.#pools.flatMap((pool) => pool.usableLanes);
    const wanted = this.#wanted();
    if (!(await hasDueJob(this.#jobs, lanes, wanted))) return undefined;
    this.#nextDue.expect(wanted.now);
    for (const pool of this.#pools) pool.wake();
    return `${this.#options.service} has jobs that are due`;
  }

  /** `start` does it too, unless it has been done. */
  async makeIndexes(): Promise<void> {
    if (this.#hasIndexes) return;
    const { backbone, service } = this.#options;
    const db = backbone.database(service);
    await ensureJobIndexes(db);
    const kinds = [...this.#kinds.values()];
    await registerKinds(
      db,
      service,
      kinds.map(({ kind }) => kind),
    );
    this.#kinds.clear();
    for (const one of kinds) this.#kinds.set(storedKind(db, one.kind), one);
    this.#hasIndexes = true;
  }

  async start(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    const { backbone } = this.#options;
    backbone.activity.workers.add(this);
    this.#nextDue.expect(backbone.clock());
    await this.makeIndexes();
    if (this.#running) for (const pool of this.#pools) pool.start();
  }

  /** Waits for running jobs. */
  async stop(): Promise<void> {
    this.#running = false;
    this.#options.backbone.activity.workers.delete(this);
    await Promise.all(this.#pools.map((pool) => pool.stop()));
  }

  #run(job: JobDoc): Promise<void> {
    const { backbone, service } = this.#options;
    const { tracer } = backbone;
    const span = tracer && jobSpan(tracer, service, job);
    const { correlationId: requestId, traceparent } = job.cause;
    const context = {
      jobId: job._id,
      requestId,
      traceparent: span?.traceparent ?? traceparent,
    };
    const work = () =>
      withLogContext(context, () =>
        this.#enter(undefined, () =>
          continueTrace(backbone.settings.openTelemetry, job.cause, () =>
            this.#work(job),
          ),
        ),
      );
    backbone.activity.steps++;
    this.#begun.add(job);
    return (span ? inSpan(span, work) : work()).finally(() => this.#begun.delete(job));
  }

  #enter<R>(tx: Tx<O> | undefined, work: () => R): R {
    const { enter } = this.#options;
    return enter ? enter(tx, work) : work();
  }

  async #work(stored: JobDoc): Promise<void> {
    const { logger } = this.#options.tools;
    const kind = this.#kinds.get(stored.kind) as AnyJobKind<O>;
    const job = { ...stored, kind: kind.kind };
    const { lapses = 0 } = job;
    if (lapses > ACCIDENTS)
      logger.error(
        `job ${job._id}: ${lapses} runs died, or took too long; it has more time now`,
      );
    let done = false;
    try {
      const limits = { timeoutMs: kind.timeoutMs, renewMs: this.#options.renewMs };
      const end = await runLeased(this.#jobs, job, limits, async (signal) =>
        kind.run(job as never, { ...this.#toolsOf(job), signal }),
      );
      done = true;
      await this.#end(job, kind, end);
    } catch (error) {
      if (error instanceof JobLostError) return;
      activeSpan()?.failed(error);
      // MongoDB is unavailable. The lease expires, and the job runs again.
      await this.#failed(job, kind, error, done).catch((again: unknown) => {
        logger.warn(
          `job ${job._id}: ${codeOf(error)}; the failure could not be recorded (${codeOf(again)})`,
        );
      });
    }
  }

  /** Events published by a job name the service as actor. */
  #toolsOf({ cause }: JobDoc): JobTools<O> {
    const { backbone, service, tools } = this.#options;
    return {
      ...tools,
      call: continueRequest(tools.call, cause, backbone.settings.metaKeys),
      store: backbone.store(service, { ...cause, actorId: `system:${service}` }),
    };
  }

  /** @param done the work itself was completed, which the next run must know */
  async #failed(
    job: JobDoc,
    kind: AnyJobKind<O>,
    error: unknown,
    done: boolean,
  ): Promise<void> {
    const { tools, backbone } = this.#options;
    const { logger } = tools;
    const now = backbone.clock();
    const failures = (job.failures ?? 0) + 1;
    // Outages and write conflicts do not count as failures.
    const retry: Retry | null =
      isPassing(error) && !isAwayTooLong(job, now)
        ? { inMs: awayPauseMs(job, now), free: true }
        : await planRetry(kind, failures, error, job as never, now);
    if (retry === null) {
      logger.warn(
        `job ${job._id}: given up after ${failures} failures (${codeOf(error)})`,
      );
      return this.#end(job, kind, await kind.giveUp(job as never, error));
    }
    const { inMs, free } =
      typeof retry === "number" ? { inMs: retry, free: false } : retry;
    if (!free && failures >= TELL_FROM)
      logger.warn(
        `job ${job._id}: failed ${failures} times (${codeOf(error)}), tried again in ${inMs} ms`,
      );
    const lastError = {
      code: codeOf(error),
      message: messageOfError(error).slice(0, 500),
      at: now,
    };
    await this.#jobs.updateOne(
      { _id: job._id, token: job.token },
      {
        $set: {
          dueAt: later(now, inMs),
          leasedUntil: new Date(0),
          token: null,
          lastError,
          ...(free && { awaySince: job.awaySince ?? now }),
        },
        ...(!free && !isPassing(error) && { $unset: { awaySince: 1 } }),
        $inc: { failures: free ? 0 : 1, attempts: free && !done ? -1 : 0 },
      },
    );
  }

  /** Stores the job's result and deletes the job in one transaction. @throws JobLostError */
  async #end(
    job: JobDoc,
    { kind, endTogether }: AnyJobKind<O>,
    end: unknown,
  ): Promise<void> {
    const { store } = this.#toolsOf(job);
    if (!endTogether)
      return store.inTransaction(async (tx) => {
        await deleteClaimed(tx, [job]);
        // Anything else is what the work happened to return, such as the answer of a mail server.
        if (typeof end === "function")
          await this.#enter(tx, () => (end as Settle<O>)(tx));
      });
    const endAll = async (
      members: readonly Member<O, { job: JobDoc; end: unknown }>[],
    ): Promise<void> => {
      const [{ tx }] = members as [Member<O, unknown>];
      await deleteClaimed(
        tx,
        members.map(({ item }) => item.job),
      );
      await endTogether(members.map(({ tx, item }) => ({ tx, end: item.end as never })));
    };
    await store.inSharedTransaction({ job, end }, endAll, {
      group: `end of ${kind}`,
      lingerMs: END_LINGER_MS,
    });
  }
}
