/** Runs a service's jobs so that one kind can't block another, and neither can one pool. */
import { ownCollection } from "../mongo/own-collection.ts";
import { registerKinds, storedKind } from "../outbox/job-kinds.ts";
import { DEFAULT_LANE, JOBS, type JobDoc } from "../outbox/job-row.ts";
import { continueTrace } from "../telemetry/propagation.ts";
import { inSpan } from "../telemetry/span.ts";
import type { Worker, WorkerReport } from "../util/process/activity.ts";
import { detach } from "../util/process/async-context.ts";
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
import { JobPool, type PoolOptions, type PoolWork } from "./pool.ts";
import { JobRun, type RunOptions } from "./run.ts";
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
  /** The jobs without a lane. The lanes of this pool are their kinds. */
  readonly #byKind: JobPool;
  readonly #kindWeights: Record<string, number> = Object.create(null);
  readonly #work: PoolWork;
  readonly #poolOf = new Map<string, JobPool>();
  readonly #runs = new Map<JobRun<O>, JobDoc>();
  readonly #nextDue = new NextDue(() =>
    firstDueAt(this.#jobs, [DEFAULT_LANE, ...this.#poolOf.keys()], this.#wanted().kinds),
  );
  #running = false;
  #hasIndexes = false;

  constructor(options: JobRunnerOptions<O>) {
    this.#options = options;
    const { tools, backbone, pools = [] } = options;
    const isReached = (): Promise<boolean> => this.#nextDue.isReached(backbone.clock());
    this.#work = {
      logger: tools.logger,
      findDue: async (lanes) =>
        (await isReached()) && (await findDueJob(this.#jobs, lanes, this.#wanted()))
          ? lanes
          : [],
      claim: (lane, most) => claimJobs(this.#jobs, { lane, ...this.#wanted() }, most),
      // After a failure, the job is still there.
      run: (job) => this.#run(job).finally(() => this.#nextDue.expect(job.dueAt)),
      release: (job) =>
        releaseJob(this.#jobs, job).finally(() => this.#nextDue.expect(job.dueAt)),
    };
    this.#byKind = new JobPool(
      { concurrency: Number.POSITIVE_INFINITY, lanes: this.#kindWeights },
      {
        ...this.#work,
        limit: (kind) => this.#kinds.get(kind)?.concurrency ?? CONCURRENCY,
        findDue: async (kinds) => ((await isReached()) ? this.#findDueKinds(kinds) : []),
        claim: (kind, most) =>
          claimJobs(this.#jobs, { lane: DEFAULT_LANE, ...this.#wanted([kind]) }, most),
      },
    );
    for (const pool of pools) this.addPool(pool);
    backbone.addWaker(options.service, (lane, kind = "") => {
      const pool = this.#poolOf.get(lane);
      if (!pool && lane !== DEFAULT_LANE) return undefined;
      return (dueAt, isDue) => {
        this.#nextDue.expect(dueAt);
        if (isDue) (pool ?? this.#byKind).add(pool ? lane : kind);
      };
    });
  }

  /** Call it before `start`. */
  addPool(options: PoolOptions): void {
    const pool = new JobPool(options, this.#work);
    for (const lane of Object.keys(options.lanes)) this.#poolOf.set(lane, pool);
  }

  /** Call it before `start`. */
  add(kind: AnyJobKind<O>): this {
    if ((this.#kinds.get(kind.kind)?.run ?? kind.run) !== kind.run)
      warnOnce(
        "BACKBONE_HANDLER_REPLACED",
        `${this.#options.service} declares the kind of job ${kind.kind} twice, and only one of them runs; remedy: give each its own name.`,
      );
    this.#kinds.set(kind.kind, kind);
    this.#kindWeights[kind.kind] = 1;
    return this;
  }

  get #pools(): JobPool[] {
    return [this.#byKind, ...new Set(this.#poolOf.values())];
  }

  get #jobs() {
    return ownCollection<JobDoc>(this.#db, JOBS);
  }

  get #db() {
    return this.#options.backbone.database(this.#options.service);
  }

  #wanted(kinds: Iterable<string> = this.#kinds.keys()): { kinds: string[]; now: Date } {
    const stored = [...kinds].map((kind) => storedKind(this.#db, kind));
    return { kinds: stored, now: this.#options.backbone.clock() };
  }

  #findKind(stored: string): AnyJobKind<O> {
    const isIt = ({ kind }: AnyJobKind<O>): boolean =>
      storedKind(this.#db, kind) === stored;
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
    if (!this.#pools.some((pool) => pool.isBusy)) return undefined;
    const ids = [...this.#runs.values()].map(({ _id }) => _id);
    return `${this.#options.service} runs jobs: ${ids.join(", ") || "about to begin"}`;
  }

  async waiting(): Promise<string | undefined> {
    const [, ...others] = this.#pools;
    const lanes = [DEFAULT_LANE, ...others.flatMap((pool) => pool.usableLanes)];
    const wanted = this.#wanted();
    if (!(await findDueJob(this.#jobs, lanes, wanted))) return undefined;
    this.#nextDue.expect(wanted.now);
    for (const pool of this.#pools) pool.wake();
    return `${this.#options.service} has jobs that are due`;
  }

  report(): WorkerReport {
    return {
      database: this.#db.databaseName,
      kinds: this.#wanted().kinds,
      lanes: [DEFAULT_LANE, ...this.#poolOf.keys()],
      fault: this.#pools.find(({ fault }) => fault)?.fault,
    };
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
    if (this.#running) for (const pool of this.#pools) pool.start();
  }

  /** Gives running jobs some time, and then aborts them. */
  async stop(): Promise<void> {
    const { backbone, drainMs = DRAIN_MS } = this.#options;
    this.#running = false;
    backbone.activity.workers.delete(this);
    const late = setTimeout(() => {
      for (const run of this.#runs.keys()) run.stop();
    }, drainMs);
    await Promise.all(this.#pools.map((pool) => pool.stop()));
    clearTimeout(late);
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
    const run = new JobRun(this.#options, this.#findKind(job.kind), job);
    const work = () =>
      withLogContext(context, () =>
        continueTrace(backbone.settings.openTelemetry, job.cause, () => run.run()),
      );
    backbone.activity.steps++;
    this.#runs.set(run, job);
    // The pool may have been woken by a call, to which the job does not belong.
    return detach(() => (span ? inSpan(span, work) : work())).finally(() =>
      this.#runs.delete(run),
    );
  }
}
