import pLimit from "p-limit";
import { UnavailableError } from "#backbone/basics";

export const MAX_WAITING = 256;

/**
 * Runs a task when its turn comes, and returns its result.
 * @throws UnavailableError immediately if too many tasks are already waiting
 */
export type Queue = <R>(work: () => Promise<R>) => Promise<R>;

/** Creates a queue that runs at most `concurrency` tasks at a time, in the order in which they arrive. */
export function createBoundedQueue(concurrency: number, maxWaiting = MAX_WAITING): Queue {
  const limit = pLimit(concurrency);
  return async (work) => {
    if (limit.activeCount + limit.pendingCount >= concurrency + maxWaiting)
      throw new UnavailableError(
        `The server is busy: ${maxWaiting} heavy tasks are waiting, which is the limit. Try again shortly.`,
      );
    return limit(work);
  };
}
