/** Fence rows sent by the sweep that the live path has not read yet. */
import { type Deferred, deferred } from "../util/values/deferred.ts";

/**
 * The sweep stops waiting for a live path without progress after this time, in milliseconds. Some events may then be
 * sent twice, but none are lost.
 */
export const STALLED_MS = 5_000;
const CHECK_MS = 250;

export class Fences {
  readonly #waiting = new Map<string, Deferred<void>>();
  /** Milliseconds since the live path last made progress. */
  readonly #stalledMs: () => number;
  #closedBecause: string | undefined;

  constructor(stalledMs: () => number) {
    this.#stalledMs = stalledMs;
  }

  /** Resolves when the live path has read the fence or has stalled. Rejects if the fence will never arrive. */
  wait(id: string): Promise<void> {
    if (this.#closedBecause !== undefined)
      return Promise.reject(new Error(this.#closedBecause));
    const fence = deferred<void>();
    const timer = setInterval(() => {
      if (this.#stalledMs() >= STALLED_MS) fence.resolve();
    }, CHECK_MS);
    this.#waiting.set(id, fence);
    return fence.promise.finally(() => {
      clearInterval(timer);
      this.#waiting.delete(id);
    });
  }

  passed(id: string): void {
    this.#waiting.get(id)?.resolve();
  }

  /** The live path has ended: rejects current and future waits. */
  close(reason: string): void {
    this.#closedBecause = reason;
    this.cut(reason);
  }

  /** Rejects current waits. */
  cut(reason: string): void {
    for (const fence of this.#waiting.values()) fence.reject(new Error(reason));
  }
}
