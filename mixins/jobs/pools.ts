/** The pools of a service's jobs: those that the program gives lanes, one for each kind with `perSecond`, and one for all other kinds. */
import type { Db } from "mongodb";
import { DEFAULT_LANE } from "../outbox/job-row.ts";
import { type Gate, RATE_LIMITS, RateGate } from "./gate.ts";
import type { AnyJobKind } from "./job.ts";
import { checkPerSecond } from "./kinds.ts";
import { JobPool, type PoolOptions, type PoolWork } from "./pool.ts";

interface PoolsOptions {
  service: string;
  db: Db;
  work: PoolWork;
  /** For the jobs without a lane. The lanes of their pools are their kinds. */
  workByKind: PoolWork;
}

export class JobPools {
  /** Those that the program has given `perSecond`. */
  readonly limited = { kinds: [] as string[], lanes: [] as string[] };
  readonly #options: PoolsOptions;
  readonly #byLane = new Map<string, JobPool>();
  readonly #byKind = new Map<string, JobPool>();
  readonly #shared: JobPool;
  readonly #sharedWeights: Record<string, number> = Object.create(null);

  constructor(options: PoolsOptions) {
    this.#options = options;
    this.#shared = new JobPool(
      { concurrency: Infinity, lanes: this.#sharedWeights },
      options.workByKind,
    );
  }

  get all(): JobPool[] {
    return [this.#shared, ...this.#byKind.values(), ...new Set(this.#byLane.values())];
  }

  get lanes(): string[] {
    return [DEFAULT_LANE, ...this.#byLane.keys()];
  }

  get throttled(): JobPools["limited"] {
    const list = (pools: Map<string, JobPool>): string[] =>
      [...pools].flatMap(([name, { gate }]) => (gate?.wasPaused ? name : []));
    return { kinds: list(this.#byKind), lanes: list(this.#byLane) };
  }

  addPool(options: PoolOptions): void {
    const lanes = Object.keys(options.lanes);
    const gate = this.#createGate(`pool ${lanes.toSorted()[0]}`, options.perSecond);
    const pool = new JobPool({ ...options, ...(gate && { gate }) }, this.#options.work);
    for (const lane of lanes) this.#byLane.set(lane, pool);
    if (gate) this.limited.lanes.push(...lanes);
  }

  addKind({ kind, perSecond }: Pick<AnyJobKind<never>, "kind" | "perSecond">): void {
    const gate = this.#createGate(`kind ${kind}`, perSecond);
    if (!gate) this.#sharedWeights[kind] = 1;
    else {
      const own = { concurrency: Infinity, lanes: { [kind]: 1 }, gate };
      this.#byKind.set(kind, new JobPool(own, this.#options.workByKind));
      this.limited.kinds.push(kind);
    }
  }

  /** @returns undefined if this node lacks the lane */
  find(lane: string, kind = ""): JobPool | undefined {
    const ofKind = this.#byKind.get(kind) ?? this.#shared;
    return this.#byLane.get(lane) ?? (lane === DEFAULT_LANE ? ofKind : undefined);
  }

  /** @returns what tells its pool that such a job is due @throws TypeError */
  findWaker(lane: string, kind = ""): (() => void) | undefined {
    const hasLane = this.#byLane.has(lane);
    if (hasLane && this.#byKind.has(kind))
      throw new TypeError(
        `A job ${kind} has a lane, in which its perSecond would not hold; remedy: give perSecond to the pool instead.`,
      );
    const pool = this.find(lane, kind);
    return pool && (() => pool.add(hasLane ? lane : kind));
  }

  #createGate(name: string, perSecond: number | undefined): Gate | undefined {
    if (perSecond === undefined) return undefined;
    const { service, db } = this.#options;
    checkPerSecond(`The ${name} of ${service}`, perSecond);
    return new RateGate(db, `${service}/${name}`, perSecond, RATE_LIMITS);
  }
}
