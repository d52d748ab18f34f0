/**
 * Claims and runs the jobs of some lanes with limited concurrency. New jobs are announced; others are found by polling.
 */

import type { Logger } from "../contracts/tools.ts";
import type { JobDoc } from "../outbox/job-row.ts";
import { codeOf } from "../util/errors/failure.ts";
import { runDetached } from "../util/process/async-context.ts";
import { Pause } from "../util/time/pause.ts";
import type { Gate } from "./gate.ts";
import { Lanes, type Weights } from "./lanes.ts";

/** Also the pause after a failed claim, which is repeated until the jobs can be read again. */
export const POLL_MS = 1_000;

export interface PoolOptions {
  /** Number of simultaneous jobs. */
  concurrency: number;
  /** Weight by lane. A lane belongs to one pool. */
  lanes: Weights;
  /** How many of its jobs start in a second, on all nodes together. For several kinds that share one provider. */
  perSecond?: number | undefined;
  /** @deprecated Use `perSecond`. */
  gate?: Gate;
}

export interface PoolWork {
  /** Those of the lanes that may have a job to claim. */
  findDue(lanes: readonly string[]): Promise<readonly string[]>;
  /** How many of the pool's jobs may be of this lane. Default: all. */
  limit?(lane: string): number;
  /** Claims at most `most` jobs. */
  claim(lane: string, most: number): Promise<JobDoc[]>;
  run(job: JobDoc): Promise<void>;
  /** Returns a claimed job unchanged. */
  release(job: JobDoc): Promise<void>;
  logger: Logger;
}

export class JobPool {
  readonly #options: PoolOptions;
  readonly #work: PoolWork;
  readonly #lanes: Lanes;
  readonly #active = new Set<Promise<void>>();
  /** By lane: its jobs that run. While turns are given out, those count too. */
  readonly #taken = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;
  #running = false;
  #claiming: Promise<void> | undefined;
  /** Nothing is claimed before this time (`performance.now()`), because the rate limit is exhausted. */
  #shutUntil = 0;
  /** Time of the next poll (`performance.now()`). */
  #pollAt = 0;
  readonly #beforeJobs = new Pause();
  /** The code of the error with which the last claim has failed. */
  fault: string | undefined;

  constructor(options: PoolOptions, work: PoolWork) {
    this.#options = options;
    this.#work = work;
    this.#lanes = new Lanes(options.lanes, (lane) => this.#isFull(lane));
  }

  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#claim();
  }

  /** Waits for running jobs and returns those waiting for a slot. */
  async stop(): Promise<void> {
    this.#running = false;
    clearTimeout(this.#timer);
    this.#beforeJobs.wake();
    await this.#claiming;
    await Promise.all(this.#active);
  }

  get gate(): Gate | undefined {
    return this.#options.gate;
  }

  /** It is claiming or running jobs. */
  get isBusy(): boolean {
    return this.#claiming !== undefined || this.#active.size > 0;
  }

  /** Its rate limit is exhausted. */
  get isShut(): boolean {
    return performance.now() < this.#shutUntil;
  }

  /** Polls now instead of within `POLL_MS`. */
  wake(): void {
    if (!this.#running) return;
    this.#pollAt = 0;
    this.#claim();
  }

  /** A job in this lane is due. */
  add(lane: string): void {
    if (!this.#running) return;
    this.#lanes.add(lane);
    this.#claim();
  }

  /**
   * Looks for jobs that nobody has announced: timers, retries, and those of nodes that have died. It has its own
   * deadline, so that a steady flow of announced jobs can't postpone it.
   */
  async #pollIfDue(): Promise<void> {
    if (performance.now() < this.#pollAt) return;
    // All pools poll at the same moment, so that an idle process wakes up once.
    this.#pollAt = (Math.floor(performance.now() / POLL_MS) + 1) * POLL_MS;
    const lanes = this.#lanes.names.filter((lane) => !this.#isFull(lane));
    for (const lane of await this.#work.findDue(lanes)) this.#lanes.open(lane);
  }

  #isFull(lane: string): boolean {
    return (
      (this.#taken.get(lane) ?? 0) >=
      (this.#work.limit?.(lane) ?? Number.POSITIVE_INFINITY)
    );
  }

  #count(lane: string, change: number): void {
    this.#taken.set(lane, (this.#taken.get(lane) ?? 0) + change);
  }

  #claim(): void {
    this.#claiming ??= runDetached(() => this.#claimAll()).then((readable) => {
      this.#claiming = undefined;
      if (!this.#running) return;
      // A job may have been added or finished since the last check.
      if (readable && this.#mayClaim() && this.#lanes.anyOpen) return this.#claim();
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#claim(), this.#pollMs());
    });
  }

  #mayClaim(): boolean {
    return (
      this.#running &&
      this.#active.size < this.#options.concurrency &&
      performance.now() >= this.#shutUntil
    );
  }

  #pollMs(): number {
    const shut = this.#shutUntil - performance.now();
    return shut > 0
      ? Math.min(shut, 60_000)
      : Math.max(0, Math.ceil(this.#pollAt - performance.now()));
  }

  /** @returns false if MongoDB could not be read; the next poll tries again */
  async #claimAll(): Promise<boolean> {
    clearTimeout(this.#timer);
    try {
      // Waiting here also lets the other jobs of the same transaction be announced.
      await this.#pollIfDue();
      while (this.#mayClaim()) {
        const turns = this.#turns();
        if (turns.size === 0) break;
        for (const [lane, count] of turns) {
          const jobs = await this.#work.claim(lane, count);
          if (jobs.length === count) this.#lanes.found(lane);
          else this.#lanes.empty(lane);
          for (const job of jobs) await this.#admit(job, lane);
        }
        await this.#pollIfDue();
      }
      this.fault = undefined;
      return true;
    } catch (error) {
      this.fault = codeOf(error);
      this.#pollAt = performance.now() + POLL_MS;
      this.#work.logger.warn(`jobs: can't be read (${codeOf(error)}); trying again`);
      return false;
    }
  }

  /** Number of turns per lane, for all free workers. With a rate limit, one job at a time. */
  #turns(): Map<string, number> {
    const { concurrency, gate } = this.#options;
    const turns = new Map<string, number>();
    for (let free = gate ? 1 : concurrency - this.#active.size; free > 0; free--) {
      const lane = this.#lanes.take();
      if (lane === undefined) break;
      turns.set(lane, (turns.get(lane) ?? 0) + 1);
      this.#count(lane, 1);
    }
    for (const [lane, count] of turns) this.#count(lane, -count);
    return turns;
  }

  async #admit(job: JobDoc, lane: string): Promise<void> {
    const { gate } = this.#options;
    if (!gate) return this.#launch(job, lane, 0);
    const { granted, inMs } = await gate.take().catch(async (error: unknown) => {
      await this.#work.release(job);
      throw error;
    });
    if (granted) return this.#launch(job, lane, inMs);
    this.#shutUntil = performance.now() + inMs;
    // The poll finds the returned job as soon as the limit permits it.
    this.#pollAt = this.#shutUntil;
    await this.#work.release(job);
  }

  #launch(job: JobDoc, lane: string, inMs: number): void {
    this.#count(lane, 1);
    const work = this.#runAfter(job, inMs).finally(() => {
      this.#count(lane, -1);
      this.#active.delete(work);
      if (this.#running && this.#lanes.anyOpen) this.#claim();
    });
    this.#active.add(work);
  }

  async #runAfter(job: JobDoc, inMs: number): Promise<void> {
    if (inMs > 0 && this.#running) await this.#beforeJobs.wait(inMs);
    const isThrottled =
      inMs > 0 && this.#running && (await this.gate?.isPaused?.().catch(() => true));
    if (!this.#running || isThrottled) await this.#work.release(job).catch(() => {});
    else await this.#work.run(job);
  }
}
