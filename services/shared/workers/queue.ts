import pLimit from "p-limit";
import { UnavailableError } from "#backbone/basics";

export const MAX_WAITING = 256;

/** @throws UnavailableError at once if too many wait */
export type Queue = <R>(work: () => Promise<R>) => Promise<R>;

/** Runs `atOnce` tasks at a time, in the order of their arrival. */
export function boundedQueue(atOnce: number, maxWaiting = MAX_WAITING): Queue {
  const limit = pLimit(atOnce);
  return async (work) => {
    if (limit.activeCount + limit.pendingCount >= atOnce + maxWaiting)
      throw new UnavailableError(
        `The server is busy: ${maxWaiting} heavy tasks are waiting, which is the limit. Try again shortly.`,
      );
    return limit(work);
  };
}
