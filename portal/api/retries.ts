/** Repeats a request that has failed for a temporary reason. */
import { pause } from "./pause.ts";
import { ApiError, isTransientError } from "./problem.ts";

/** The delays before the first and the second retry of a request. */
const RETRY_DELAYS_MS = [500, 2_000];
/**
 * The delay before the retry of a request that a busy server has rejected. It equals the server's `Retry-After`, and
 * up to as much again is added at random, so that the rejected clients don't all return together.
 */
const OVERLOAD_DELAY_MS = 2_000;

/**
 * @param isRepeatable whether the request may run twice. If not, it is repeated only after a busy server has rejected
 * it, because nothing has happened then
 */
export async function withRetries<T>(
  send: () => Promise<T>,
  isRepeatable: boolean,
): Promise<T> {
  for (const ms of RETRY_DELAYS_MS) {
    try {
      return await send();
    } catch (error) {
      if (error instanceof ApiError && error.code === "OVERLOADED")
        await pause(OVERLOAD_DELAY_MS * (1 + Math.random()));
      else if (isRepeatable && isTransientError(error)) await pause(ms);
      else throw error;
    }
  }
  return send();
}
