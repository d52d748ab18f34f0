/**
 * Implements `throttle` for the job types and pools that have no rate limit. Their jobs reserve no time slots in
 * MongoDB, so each node reads the pauses instead, at most once a second.
 */
import type { Db } from "mongodb";
import { POLL_MS } from "./pool.ts";
import { RATE_LIMITS, RateGate, type RateLimiter, readPauses } from "./rate-gate.ts";

export class Throttles {
  readonly #db: Db;
  /** For each name, when its latest known pause ends, as a time from `performance.now()`. */
  readonly #pausedUntil = new Map<string, number>();
  #readAt = Number.NEGATIVE_INFINITY;

  constructor(db: Db) {
    this.#db = db;
  }

  /** Returns the functions with which a job starts and checks the pause of this name. */
  add(name: string): Throttle {
    const gate = new RateGate(this.#db, name, 0, RATE_LIMITS);
    this.#pausedUntil.set(name, Number.NEGATIVE_INFINITY);
    const isActive = (): boolean =>
      performance.now() < (this.#pausedUntil.get(name) ?? 0);
    return {
      isActive,
      pause: (ms) => {
        this.#extend(name, ms);
        return gate.pause(ms);
      },
      isPaused: () => this.#refresh().then(isActive),
    };
  }

  #extend(name: string, ms: number): void {
    const end = Math.max(performance.now() + ms, this.#pausedUntil.get(name) ?? 0);
    this.#pausedUntil.set(name, end);
  }

  async #refresh(): Promise<void> {
    const startedAt = performance.now();
    if (startedAt < this.#readAt + POLL_MS) return;
    for (const { _id, leftMs } of await readPauses(this.#db, [
      ...this.#pausedUntil.keys(),
    ]))
      this.#extend(_id, leftMs);
    this.#readAt = startedAt;
  }
}

export interface Throttle extends Required<Pick<RateLimiter, "pause" | "isPaused">> {
  /** Whether this node knows of a pause that has not ended. */
  isActive(): boolean;
}
