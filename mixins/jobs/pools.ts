/**
 * The pools that run a service's jobs: the pools that the application has declared, one pool for each job type that has
 * `perSecond`, and a default pool for all other job types.
 */

import type { Db } from "mongodb";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { rejectUnknownOptions } from "../base/util/errors/unknown-options.ts";
import { DEFAULT_LANE } from "../outbox/job-row.ts";
import type { AnyJobKind } from "./job.ts";
import { checkPerSecond } from "./kinds.ts";
import { JobPool, type PoolOperations, type PoolOptions } from "./pool.ts";
import { RATE_LIMITS, RateGate, type RateLimiter } from "./rate-gate.ts";
import { type Throttle, Throttles } from "./throttles.ts";

interface PoolsOptions {
  service: string;
  db: Db;
  work: PoolOperations;
  /**
   * The functions that claim and run jobs which were scheduled without a lane (a named job queue). The pools for those
   * jobs treat each job type as its own lane.
   */
  workByKind: PoolOperations;
}

export class JobPools {
  /** The job types and the lanes that have a rate limit (`perSecond`). */
  readonly limited = { kinds: [] as string[], lanes: [] as string[] };
  readonly #options: PoolsOptions;
  readonly #byLane = new Map<string, JobPool>();
  readonly #byKind = new Map<string, JobPool>();
  readonly #defaultPool: JobPool;
  readonly #defaultWeights: Record<string, number> = Object.create(null);
  readonly #throttles: Throttles;
  /** The throttles of the lanes and of the job types that have no rate limit. */
  readonly #laneThrottles = new Map<string, Throttle>();
  readonly #kindThrottles = new Map<string, Throttle>();

  constructor(options: PoolsOptions) {
    this.#options = options;
    this.#throttles = new Throttles(options.db);
    this.#defaultPool = new JobPool(
      { concurrency: Infinity, lanes: this.#defaultWeights },
      options.workByKind,
    );
  }

  get all(): JobPool[] {
    return [
      this.#defaultPool,
      ...this.#byKind.values(),
      ...new Set(this.#byLane.values()),
    ];
  }

  get lanes(): string[] {
    return [DEFAULT_LANE, ...this.#byLane.keys()];
  }

  get throttled(): JobPools["limited"] {
    const listPaused = (
      pools: Map<string, JobPool>,
      throttles: Map<string, Throttle>,
    ): string[] => [
      ...[...pools].flatMap(([name, { gate }]) => (gate?.wasPaused ? name : [])),
      ...[...throttles].flatMap(([name, { isActive }]) => (isActive() ? name : [])),
    ];
    return {
      kinds: listPaused(this.#byKind, this.#kindThrottles),
      lanes: listPaused(this.#byLane, this.#laneThrottles),
    };
  }

  addPool(options: PoolOptions): void {
    const { service, work } = this.#options;
    rejectUnknownOptions(`A pool of ${service}`, options, [
      "concurrency",
      "lanes",
      "perSecond",
      "gate",
    ]);
    if (
      ![options.concurrency, ...Object.values(options.lanes)].every(
        (value) => typeof value === "number" && value > 0,
      )
    )
      throw new SetupError(
        `A pool of ${service} has a wrong concurrency or weight`,
        "give numbers above 0, such as { lanes: { urgent: 3, bulk: 1 }, concurrency: 4 }",
      );
    const lanes = Object.keys(options.lanes);
    const name = `pool ${lanes.toSorted()[0]}`;
    const rateLimiter = this.#createRateLimiter(name, options.perSecond);
    const pool = new JobPool(
      { ...options, ...(rateLimiter && { gate: rateLimiter }) },
      work,
    );
    for (const lane of lanes) this.#byLane.set(lane, pool);
    if (rateLimiter) this.limited.lanes.push(...lanes);
    if (pool.gate) return;
    const throttle = this.#throttles.add(`${service}/${name}`);
    for (const lane of lanes) this.#laneThrottles.set(lane, throttle);
  }

  addKind({ kind, perSecond }: Pick<AnyJobKind<never>, "kind" | "perSecond">): void {
    const { service, workByKind } = this.#options;
    const gate = this.#createRateLimiter(`kind ${kind}`, perSecond);
    if (gate) {
      const poolOptions = { concurrency: Infinity, lanes: { [kind]: 1 }, gate };
      this.#byKind.set(kind, new JobPool(poolOptions, workByKind));
      this.limited.kinds.push(kind);
    } else {
      this.#defaultWeights[kind] = 1;
      this.#kindThrottles.set(kind, this.#throttles.add(`${service}/kind ${kind}`));
    }
  }

  /** Returns the throttle for the jobs of this lane and type, or undefined if their pool has a rate limit. */
  findThrottle(lane: string, kind = ""): Throttle | undefined {
    return this.#byLane.has(lane)
      ? this.#laneThrottles.get(lane)
      : this.#kindThrottles.get(kind);
  }

  /** Returns the pool that runs a job of this lane and type, or undefined if no pool on this node has the lane. */
  find(lane: string, kind = ""): JobPool | undefined {
    const kindPool = this.#byKind.get(kind) ?? this.#defaultPool;
    return this.#byLane.get(lane) ?? (lane === DEFAULT_LANE ? kindPool : undefined);
  }

  /**
   * Returns a function that tells the responsible pool of a due job with this lane (job queue) and type. Returns
   * undefined if this node has no such pool.
   * @throws TypeError if the job is put into a pool's lane although its type has `perSecond`, because that pool would
   * ignore the type's rate limit
   */
  findWaker(lane: string, kind = ""): (() => void) | undefined {
    const hasLane = this.#byLane.has(lane);
    if (hasLane && this.#byKind.has(kind))
      throw new TypeError(
        `A job ${kind} has a lane, in which its perSecond would not hold; remedy: give perSecond to the pool instead.`,
      );
    const pool = this.find(lane, kind);
    return pool && (() => pool.add(hasLane ? lane : kind));
  }

  #createRateLimiter(
    name: string,
    perSecond: number | undefined,
  ): RateLimiter | undefined {
    if (perSecond === undefined) return undefined;
    const { service, db } = this.#options;
    checkPerSecond(`The ${name} of ${service}`, perSecond);
    return new RateGate(db, `${service}/${name}`, perSecond, RATE_LIMITS);
  }
}
