/** A sweep writes a barrier row, and waits until the change stream has read it. So it publishes only what the stream has missed. */
import { type Deferred, deferred } from "../util/values/deferred.ts";

/**
 * The sweep stops waiting for a change stream without progress after this time, in milliseconds. Some events may then be
 * sent twice, but none are lost.
 */
export const STALLED_MS = 5_000;
const CHECK_MS = 250;

export class SweepBarriers {
  readonly #waiting = new Map<string, Deferred<void>>();
  /** Milliseconds since the change stream last made progress. */
  readonly #stalledMs: () => number;
  #closedBecause: string | undefined;

  constructor(stalledMs: () => number) {
    this.#stalledMs = stalledMs;
  }

  /** Resolves when the change stream has read the barrier or has stalled. Rejects if the barrier will never arrive. */
  wait(id: string): Promise<void> {
    if (this.#closedBecause !== undefined)
      return Promise.reject(new Error(this.#closedBecause));
    const barrier = deferred<void>();
    const timer = setInterval(() => {
      if (this.#stalledMs() >= STALLED_MS) barrier.resolve();
    }, CHECK_MS);
    this.#waiting.set(id, barrier);
    return barrier.promise.finally(() => {
      clearInterval(timer);
      this.#waiting.delete(id);
    });
  }

  passed(id: string): void {
    this.#waiting.get(id)?.resolve();
  }

  /** The change stream has ended: rejects current and future waits. */
  close(reason: string): void {
    this.#closedBecause = reason;
    this.cut(reason);
  }

  /** Rejects current waits. */
  cut(reason: string): void {
    for (const barrier of this.#waiting.values()) barrier.reject(new Error(reason));
  }
}
