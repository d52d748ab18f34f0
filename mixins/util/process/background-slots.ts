/**
 * Limits the number of simultaneous background transactions on a node, so that requests always find a free CPU core. A
 * waiting transaction collects more work, which costs little extra (measured). There is one instance per process.
 */
import { availableParallelism } from "node:os";

/** Maximum wait in milliseconds, in case another service hangs. */
export const MOST_MS = 200;

type Again = (overdue: boolean) => void;

export class BackgroundSlots {
  readonly #atATime: number;
  readonly #mostMs: number;
  #running = 0;
  readonly #waiting = new Map<Again, NodeJS.Timeout>();

  /** @param atATime default: one core is left for requests */
  constructor(atATime = Math.max(1, availableParallelism() - 1), mostMs = MOST_MS) {
    this.#atATime = atATime;
    this.#mostMs = mostMs;
  }

  get taken(): boolean {
    return this.#running >= this.#atATime;
  }

  /** Starts immediately, even if all slots are taken. @returns a function that must be called once at the end */
  begin(): () => void {
    this.#running++;
    return () => {
      this.#running--;
      for (const again of [...this.#waiting.keys()]) {
        if (this.taken) return;
        this.#call(again, false);
      }
    };
  }

  /** Calls `again` once when a slot is free, in order of arrival, or after `mostMs`. */
  wait(again: Again): void {
    if (this.#waiting.has(again)) return;
    const timer = setTimeout(() => this.#call(again, true), this.#mostMs);
    this.#waiting.set(again, timer);
  }

  /** Waits for a slot and takes it. @returns a function that ends it */
  take(): Promise<() => void> {
    if (!this.taken) return Promise.resolve(this.begin());
    return new Promise((resolve) => this.wait(() => resolve(this.begin())));
  }

  #call(again: Again, overdue: boolean): void {
    clearTimeout(this.#waiting.get(again));
    this.#waiting.delete(again);
    again(overdue);
  }
}
