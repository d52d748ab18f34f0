/**
 * A pool claims and runs the jobs of some lanes (waiting lines), with limited concurrency. It is told directly about
 * the jobs that this node schedules, and finds all other jobs by polling.
 */

import type { Logger } from "../base/contracts/tools.ts";
import { getErrorCode } from "../base/util/errors/failure.ts";
import { runDetached } from "../base/util/process/async-context.ts";
import { Pause } from "../base/util/time/pause.ts";
import type { JobDoc } from "../outbox/job-row.ts";
import { LaneScheduler, type Weights } from "./lanes.ts";
import type { RateLimiter } from "./rate-gate.ts";

/** How often a pool polls for due jobs. It is also the delay before a failed claim is retried. */
export const POLL_MS = 1_000;

export interface PoolOptions {
  /** How many of the pool's jobs run at the same time on one node. */
  concurrency: number;
  /** The pool's lanes, each with its weight, such as `{ urgent: 3, bulk: 1 }`. A lane can belong to only one pool. */
  lanes: Weights;
  /**
   * How many of the pool's jobs may start in a second, on all nodes together. Use it if several job types share one
   * provider's limit.
   */
  perSecond?: number | undefined;
  /** The rate limit that `perSecond` stands for. The library creates it. */
  gate?: RateLimiter;
}

export interface PoolOperations {
  /** Returns those of the given lanes (job queues) that may have a due job. */
  findDue(lanes: readonly string[]): Promise<readonly string[]>;
  /** Returns how many jobs of this lane may run at the same time. By default, only the pool's own limit applies. */
  limit?(lane: string): number;
  /** Claims up to `maxCount` due jobs of the lane. */
  claim(lane: string, maxCount: number): Promise<JobDoc[]>;
  run(job: JobDoc): Promise<void>;
  /** Gives up the claim on a job without running it. */
  release(job: JobDoc): Promise<void>;
  logger: Logger;
}

export class JobPool {
  readonly #options: PoolOptions;
  readonly #operations: PoolOperations;
  readonly #lanes: LaneScheduler;
  readonly #activeRuns = new Set<Promise<void>>();
  /**
   * The number of running jobs in each lane (job queue). While `#allocateSlots` runs, it also includes the jobs that
   * are about to be claimed.
   */
  readonly #runningByLane = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;
  #running = false;
  #currentClaim: Promise<void> | undefined;
  /** The pool's rate limit is exhausted until this time (from `performance.now()`), so no job is claimed before. */
  #blockedUntil = 0;
  /** When the next poll is due, as a time from `performance.now()`. */
  #pollAt = 0;
  readonly #slotWait = new Pause();
  /** The error's code if the last attempt to claim jobs has failed. */
  fault: string | undefined;

  constructor(options: PoolOptions, operations: PoolOperations) {
    this.#options = options;
    this.#operations = operations;
    this.#lanes = new LaneScheduler(options.lanes, (lane) => this.#isFull(lane));
  }

  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#claim();
  }

  /** Stops claiming jobs, and waits for the running jobs. Jobs that are still waiting for the rate limit are released. */
  async stop(): Promise<void> {
    this.#running = false;
    clearTimeout(this.#timer);
    this.#slotWait.wake();
    await this.#currentClaim;
    await Promise.all(this.#activeRuns);
  }

  get gate(): RateLimiter | undefined {
    return this.#options.gate;
  }

  /** Whether the pool is claiming or running jobs. */
  get isBusy(): boolean {
    return this.#currentClaim !== undefined || this.#activeRuns.size > 0;
  }

  /** Whether the pool's rate limit is exhausted, so that it claims no jobs at the moment. */
  get isRateLimited(): boolean {
    return performance.now() < this.#blockedUntil;
  }

  /** Polls for due jobs now, instead of waiting for the next regular poll. */
  wake(): void {
    if (!this.#running) return;
    this.#pollAt = 0;
    this.#claim();
  }

  /**
   * Tells the pool that a due job has been scheduled in this lane (job queue), so that the pool claims it without
   * waiting for a poll.
   */
  add(lane: string): void {
    if (!this.#running) return;
    this.#lanes.announceJob(lane);
    this.#claim();
  }

  /**
   * Polls for the jobs that the pool was not told about: timers, retries, and the jobs of crashed nodes. The time of
   * the poll is fixed, so that a steady flow of new jobs can't postpone it.
   */
  async #pollIfDue(): Promise<void> {
    if (performance.now() < this.#pollAt) return;
    // Round to a multiple of `POLL_MS`, so that all pools poll at the same moment, and an idle process wakes up only
    // once.
    this.#pollAt = (Math.floor(performance.now() / POLL_MS) + 1) * POLL_MS;
    const lanes = this.#lanes.names.filter((lane) => !this.#isFull(lane));
    for (const lane of await this.#operations.findDue(lanes))
      this.#lanes.markMayHaveJobs(lane);
  }

  #isFull(lane: string): boolean {
    return (
      (this.#runningByLane.get(lane) ?? 0) >=
      (this.#operations.limit?.(lane) ?? Number.POSITIVE_INFINITY)
    );
  }

  #addToCount(lane: string, change: number): void {
    this.#runningByLane.set(lane, (this.#runningByLane.get(lane) ?? 0) + change);
  }

  #claim(): void {
    this.#currentClaim ??= runDetached(() => this.#claimAll()).then((hasSucceeded) => {
      this.#currentClaim = undefined;
      if (!this.#running) return;
      // Claim again at once if a job has been added or has finished since the last check.
      if (hasSucceeded && this.#mayClaim() && this.#lanes.hasEligibleLane)
        return this.#claim();
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#claim(), this.#nextPollDelayMs());
    });
  }

  #mayClaim(): boolean {
    return (
      this.#running &&
      this.#activeRuns.size < this.#options.concurrency &&
      performance.now() >= this.#blockedUntil
    );
  }

  #nextPollDelayMs(): number {
    const blockedMs = this.#blockedUntil - performance.now();
    return blockedMs > 0
      ? Math.min(blockedMs, 60_000)
      : Math.max(0, Math.ceil(this.#pollAt - performance.now()));
  }

  /**
   * Claims and starts jobs until the pool is full, its rate limit is exhausted, or no due job is left.
   * @returns false if a query to MongoDB has failed, in which case the next poll tries again
   */
  async #claimAll(): Promise<boolean> {
    clearTimeout(this.#timer);
    try {
      // This await has a second purpose. If one transaction has scheduled several jobs, `add` is called for all of them
      // before the loop starts, so they are claimed with one query.
      await this.#pollIfDue();
      while (this.#mayClaim()) {
        const countsByLane = this.#allocateSlots();
        if (countsByLane.size === 0) break;
        for (const [lane, count] of countsByLane) {
          const jobs = await this.#operations.claim(lane, count);
          if (jobs.length === count) this.#lanes.recordFullClaim(lane);
          else this.#lanes.recordShortClaim(lane);
          for (const job of jobs) await this.#startWithinRateLimit(job, lane);
        }
        await this.#pollIfDue();
      }
      this.fault = undefined;
      return true;
    } catch (error) {
      this.fault = getErrorCode(error);
      this.#pollAt = performance.now() + POLL_MS;
      this.#operations.logger.warn(
        `jobs: can't be read (${getErrorCode(error)}); trying again`,
      );
      return false;
    }
  }

  /**
   * Distributes the pool's free capacity among the lanes, and returns how many jobs to claim from each. A pool with a
   * rate limit claims only one job at a time.
   */
  #allocateSlots(): Map<string, number> {
    const { concurrency, gate: rateLimiter } = this.#options;
    const countsByLane = new Map<string, number>();
    for (
      let freeSlots = rateLimiter ? 1 : concurrency - this.#activeRuns.size;
      freeSlots > 0;
      freeSlots--
    ) {
      const lane = this.#lanes.take();
      if (lane === undefined) break;
      countsByLane.set(lane, (countsByLane.get(lane) ?? 0) + 1);
      this.#addToCount(lane, 1);
    }
    for (const [lane, count] of countsByLane) this.#addToCount(lane, -count);
    return countsByLane;
  }

  async #startWithinRateLimit(job: JobDoc, lane: string): Promise<void> {
    const { gate: rateLimiter } = this.#options;
    if (!rateLimiter) return this.#launch(job, lane, 0);
    const { granted, inMs } = await rateLimiter.take().catch(async (error: unknown) => {
      await this.#operations.release(job);
      throw error;
    });
    if (granted) return this.#launch(job, lane, inMs);
    this.#blockedUntil = performance.now() + inMs;
    // Poll again when the rate limit allows the next job, to pick up the job that is released here.
    this.#pollAt = this.#blockedUntil;
    await this.#operations.release(job);
  }

  #launch(job: JobDoc, lane: string, delayMs: number): void {
    this.#addToCount(lane, 1);
    const runPromise = this.#runAfter(job, delayMs).finally(() => {
      this.#addToCount(lane, -1);
      this.#activeRuns.delete(runPromise);
      if (this.#running && this.#lanes.hasEligibleLane) this.#claim();
    });
    this.#activeRuns.add(runPromise);
  }

  async #runAfter(job: JobDoc, delayMs: number): Promise<void> {
    if (delayMs > 0 && this.#running) await this.#slotWait.wait(delayMs);
    const isThrottled =
      delayMs > 0 && this.#running && (await this.gate?.isPaused?.().catch(() => true));
    if (!this.#running || isThrottled)
      await this.#operations.release(job).catch(() => {});
    else await this.#operations.run(job);
  }
}
