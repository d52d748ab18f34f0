/**
 * Lets the sweep, the search for unpublished outbox rows, wait until the change stream has caught up. The sweep inserts
 * a marker row, the barrier, and waits until the stream has read it. An earlier row that is still unpublished then was
 * really missed by the stream.
 */

/**
 * A change stream without progress for this long counts as stalled. The relay then searches the outboxes for
 * unpublished rows without waiting for the stream. Some events may be sent twice, but none is lost.
 */
export const STREAM_STALL_TIMEOUT_MS = 5_000;
const STALL_CHECK_INTERVAL_MS = 250;

export class SweepBarriers {
  readonly #pendingBarriers = new Map<string, PromiseWithResolvers<void>>();
  /** Returns the milliseconds since the change stream last made progress. */
  readonly #stalledMs: () => number;
  #closeReason: string | undefined;

  constructor(stalledMs: () => number) {
    this.#stalledMs = stalledMs;
  }

  /**
   * Resolves when the change stream has read the barrier (the marker row with this id), or has stalled. Rejects if the
   * stream ends or restarts first.
   */
  wait(id: string): Promise<void> {
    if (this.#closeReason !== undefined)
      return Promise.reject(new Error(this.#closeReason));
    const barrier = Promise.withResolvers<void>();
    const timer = setInterval(() => {
      if (this.#stalledMs() >= STREAM_STALL_TIMEOUT_MS) barrier.resolve();
    }, STALL_CHECK_INTERVAL_MS);
    this.#pendingBarriers.set(id, barrier);
    return barrier.promise.finally(() => {
      clearInterval(timer);
      this.#pendingBarriers.delete(id);
    });
  }

  markRead(id: string): void {
    this.#pendingBarriers.get(id)?.resolve();
  }

  /** Rejects all current and future calls of `wait`. Call it when the change stream has ended. */
  close(reason: string): void {
    this.#closeReason = reason;
    this.rejectPending(reason);
  }

  /** Rejects the current calls of `wait`, but not future calls. */
  rejectPending(reason: string): void {
    for (const barrier of this.#pendingBarriers.values())
      barrier.reject(new Error(reason));
  }
}
