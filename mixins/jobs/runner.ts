/** Runs a service's jobs so that one kind can't block another, and neither can one pool. */

import { recordService } from "../installation/databases.ts";
import { describePause, type PauseDoc } from "../installation/pauses.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { registerKinds, toStoredKind } from "../outbox/job-namespaces.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import { continueTrace } from "../telemetry/propagation.ts";
import { inSpan } from "../telemetry/span.ts";
import type { Worker, WorkerReport } from "../util/process/activity.ts";
import { runDetached } from "../util/process/async-context.ts";
import { withLogContext } from "../util/process/log-context.ts";
import { warnOnce } from "../util/process/warnings.ts";
import {
  type AnyJobKind,
  claimJobs,
  ensureJobIndexes,
  findDueJob,
  firstDueAt,
  releaseJob,
} from "./job.ts";
import { NextDue } from "./next-due.ts";
import type { PoolOptions, PoolWork } from "./pool.ts";
import { JobPools } from "./pools.ts";
import { JobRun, type RunOptions } from "./run.ts";
import { Schedule } from "./schedule.ts";
import { noteRemovals } from "./stored-schedules.ts";
import { jobSpan } from "./trace.ts";

const CONCURRENCY = 4;
/** How long a stop waits before it aborts running jobs, in milliseconds. */
const DRAIN_MS = 10_000;

export interface JobRunnerOptions<O extends string> extends RunOptions<O> {
  /** For jobs that name a lane. Of the others, each kind has its own concurrency. */
  pools?: readonly PoolOptions[];
  /** Instead of the usual wait of a stop, in milliseconds. */
  drainMs?: number;
}

export class JobRunner<O extends string> implements Worker {
  readonly #options: JobRunnerOptions<O>;
  /** By the name that the program gives them. */
  readonly #kinds = new Map<string, AnyJobKind<O>>();
  readonly #pools: JobPools;
  readonly #schedules = new Map<string, Schedule>();
  /** By stored kind: the jobs that have ended. */
  readonly #ended = new Map<string, { kind: string; count: number; at: Date }>();
  readonly #runs = new Map<JobRun<O>, JobDoc>();
  readonly #nextDue = new NextDue(() =>
    firstDueAt(this.#jobs, this.#pools.lanes, this.#wanted().kinds),
  );
  #running = false;
  #hasIndexes = false;
  #hasPause = false;

  constructor(options: JobRunnerOptions<O>) {
    this.#options = options;
    const { service, tools, backbone, pools = [] } = options;
    const isReached = (): Promise<boolean> => this.#nextDue.isReached(backbone.clock());
    const work: PoolWork = {
      logger: tools.logger,
      findDue: async (lanes) =>
        (await isReached()) && (await findDueJob(this.#jobs, lanes, this.#wanted()))
          ? lanes
          : [],
      claim: (lane, most) => claimJobs(this.#jobs, { lane, ...this.#wanted() }, most),
      // After a failure, the job is still there.
      run: (job) =>
        this.#findPause(this.#findKind(job.kind).kind)
          ? work.release(job).catch(() => {})
          : this.#run(job).finally(() => this.#nextDue.expect(job.dueAt)),
      release: (job) =>
        releaseJob(this.#jobs, job).finally(() => this.#nextDue.expect(job.dueAt)),
    };
    const workByKind: PoolWork = {
      ...work,
      limit: (kind) => this.#kinds.get(kind)?.concurrency ?? CONCURRENCY,
      findDue: async (kinds) => ((await isReached()) ? this.#findDueKinds(kinds) : []),
      claim: (kind, most) =>
        claimJobs(this.#jobs, { lane: DEFAULT_LANE, ...this.#wanted([kind]) }, most),
    };
    this.#pools = new JobPools({ service, db: this.#db, work, workByKind });
    for (const pool of pools) this.addPool(pool);
    backbone.addWaker(service, (lane, kind) => {
      const wake = this.#pools.findWaker(lane, kind);
      if (!wake) return undefined;
      return (dueAt, isDue) => {
        this.#nextDue.expect(dueAt);
        if (isDue) wake();
      };
    });
  }

  /** Call it before `start`. */
  addPool(options: PoolOptions): void {
    this.#pools.addPool(options);
  }

  /** Call it before `start`. */
  add(kind: AnyJobKind<O>): this {
    if ((this.#kinds.get(kind.kind)?.run ?? kind.run) !== kind.run)
      warnOnce(
        "BACKBONE_HANDLER_REPLACED",
        `${this.#options.service} declares the kind of job ${kind.kind} twice, and only one of them runs; remedy: give each its own name.`,
      );
    this.#kinds.set(kind.kind, kind);
    this.#pools.addKind(kind);
    if (kind.repeat !== undefined)
      this.#schedules.set(
        kind.kind,
        new Schedule(this.#options, kind.kind, kind.repeat, () => this.#wake()),
      );
    return this;
  }

  get #jobs() {
    return libraryCollection<JobDoc>(this.#db, JOBS);
  }

  get #db() {
    return this.#options.backbone.database(this.#options.service);
  }

  /** Without those that an operator has paused. */
  #wanted(kinds: Iterable<string> = this.#kinds.keys()): { kinds: string[]; now: Date } {
    const stored = this.#toStored([...kinds].filter((kind) => !this.#findPause(kind)));
    return { kinds: stored, now: this.#options.backbone.clock() };
  }

  #toStored(kinds: Iterable<string>): string[] {
    return [...kinds].map((kind) => toStoredKind(this.#db, kind));
  }

  #findPause(kind: string): PauseDoc | undefined {
    return this.#options.backbone.pauses.find({ service: this.#options.service, kind });
  }

  followPauses(): void {
    const hadPause = this.#hasPause;
    this.#hasPause = [...this.#kinds.keys()].some((kind) => this.#findPause(kind));
    if (hadPause) this.#wake();
  }

  #wake(): void {
    this.#nextDue.expect(this.#options.backbone.clock());
    for (const pool of this.#pools.all) pool.wake();
  }

  #findKind(stored: string): AnyJobKind<O> {
    const isIt = ({ kind }: AnyJobKind<O>): boolean =>
      toStoredKind(this.#db, kind) === stored;
    return [...this.#kinds.values()].find(isIt) as AnyJobKind<O>;
  }

  /** One read for each, and one more. Grouping would read the whole backlog. */
  async #findDueKinds(kinds: readonly string[]): Promise<string[]> {
    const job =
      kinds.length > 0 &&
      (await findDueJob(this.#jobs, [DEFAULT_LANE], this.#wanted(kinds)));
    if (!job) return [];
    const { kind } = this.#findKind(job.kind);
    return [kind, ...(await this.#findDueKinds(kinds.filter((one) => one !== kind)))];
  }

  busy(): string | undefined {
    if (!this.#pools.all.some((pool) => pool.isBusy)) return undefined;
    const ids = [...this.#runs.values()].map(({ _id }) => _id);
    // A paused job that is due keeps the pools looking, and `waiting` is not asked meanwhile.
    const pauses = [...this.#kinds.keys()].flatMap((kind) => this.#findPause(kind) ?? []);
    return [
      ...pauses.map(describePause),
      `${this.#options.service} runs jobs: ${ids.join(", ") || "about to begin"}`,
    ].join("; ");
  }

  async waiting(): Promise<string | undefined> {
    for (const schedule of this.#schedules.values()) await schedule.advance();
    const isOpen = (lane: string, kind?: string): boolean =>
      !this.#pools.find(lane, kind)?.isShut;
    const lanes = this.#pools.lanes.filter((lane) => isOpen(lane));
    const kinds = [...this.#kinds.keys()].filter((kind) => isOpen(DEFAULT_LANE, kind));
    const now = this.#options.backbone.clock();
    const job = await findDueJob(this.#jobs, lanes, {
      kinds: this.#toStored(kinds),
      now,
    });
    if (!job) return undefined;
    this.#wake();
    const pause = this.#findPause(this.#findKind(job.kind).kind);
    return `${pause ? `${describePause(pause)}; ` : ""}${this.#options.service} has jobs that are due`;
  }

  report(): WorkerReport {
    const { lanes, limited, throttled } = this.#pools;
    return {
      database: this.#db.databaseName,
      kinds: this.#toStored(this.#kinds.keys()),
      lanes,
      ended: [...this.#ended.values()],
      limited: { ...limited, kinds: this.#toStored(limited.kinds) },
      throttled: { ...throttled, kinds: this.#toStored(throttled.kinds) },
      schedules: this.#toStored(this.#schedules.keys()),
      fault: this.#pools.all.find(({ fault }) => fault)?.fault,
    };
  }

  /** Call it after `makeIndexes`. */
  async beginSchedules(): Promise<void> {
    const { backbone, service } = this.#options;
    const own = this.#toStored(this.#schedules.keys());
    await noteRemovals(this.#db, backbone.reports, service, own, backbone.clock());
    if (own.length > 0) await recordService(backbone, service, { hasSchedules: true });
    for (const schedule of this.#schedules.values()) await schedule.begin();
  }

  /** What a pause of each kind stops, for the kinds that say so. */
  listPauseEffects(): { kind: string; effect: string }[] {
    return [...this.#kinds.values()].flatMap(({ kind, whilePaused: effect }) =>
      effect ? { kind, effect } : [],
    );
  }

  /** `start` does it too, unless it has been done. */
  async makeIndexes(): Promise<void> {
    if (this.#hasIndexes) return;
    await ensureJobIndexes(this.#db);
    await registerKinds(this.#db, this.#options.service, [...this.#kinds.keys()]);
    this.#hasIndexes = true;
  }

  async start(): Promise<void> {
    if (this.#running) return;
    this.#running = true;
    const { backbone } = this.#options;
    backbone.activity.workers.add(this);
    this.#nextDue.expect(backbone.clock());
    await this.makeIndexes();
    this.followPauses();
    if (this.#running)
      for (const one of [...this.#pools.all, ...this.#schedules.values()]) one.start();
    if (this.#schedules.size > 0) await backbone.reports.announce();
  }

  /** Gives running jobs some time, and then aborts them. */
  async stop(): Promise<void> {
    const { backbone, drainMs = DRAIN_MS } = this.#options;
    this.#running = false;
    backbone.activity.workers.delete(this);
    for (const schedule of this.#schedules.values()) schedule.stop();
    const late = setTimeout(() => {
      for (const run of this.#runs.keys()) run.stop();
    }, drainMs);
    await Promise.all(this.#pools.all.map((pool) => pool.stop()));
    clearTimeout(late);
    if (this.#schedules.size > 0) await backbone.reports.announce();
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
    const kind = this.#findKind(job.kind);
    const pool = this.#pools.find(job.lane ?? DEFAULT_LANE, kind.kind);
    const run = new JobRun(this.#options, kind, job, pool?.gate);
    const work = () =>
      withLogContext(context, () =>
        continueTrace(backbone.settings.openTelemetry, job.cause, () => run.run()),
      );
    backbone.activity.steps++;
    this.#runs.set(run, job);
    // The pool may have been woken by a call, to which the job does not belong.
    return runDetached(() => (span ? inSpan(span, work) : work())).finally(() => {
      this.#runs.delete(run);
      if (run.wasReplaced) this.#wake();
      if (!run.hasEnded) return;
      const count = (this.#ended.get(job.kind)?.count ?? 0) + 1;
      this.#ended.set(job.kind, { kind: job.kind, count, at: backbone.clock() });
    });
  }
}
