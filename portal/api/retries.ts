/** Repeats a request that has failed for a temporary reason. */
import { pause } from "./pause.ts";
import { ApiError, isTransientError, TIMED_OUT } from "./problem.ts";

/** The delays before the first and the second retry of a request. */
const RETRY_DELAYS_MS = [500, 2_000];
/**
 * The delay before the retry of a request that a busy server has rejected. It equals the server's `Retry-After`, and
 * up to as much again is added at random, so that the rejected clients don't all return together.
 */
const OVERLOAD_DELAY_MS = 2_000;

const isOverload = ({ code }: ApiError): boolean => code === "OVERLOADED";

const canRetry = (error: ApiError, isRepeatable: boolean): boolean =>
  isOverload(error) ||
  (isRepeatable && isTransientError(error) && error.code !== TIMED_OUT);

/**
 * @param isRepeatable whether the request may run twice. If not, it is repeated only after a busy server has rejected
 * it, because nothing has happened then
 */
export async function withRetries<T>(
  send: () => Promise<T>,
  isRepeatable: boolean,
): Promise<T> {
  let mayHaveArrived = false;
  for (let retries = 0; ; retries++) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      mayHaveArrived ||= error.mayHaveArrived;
      error.mayHaveArrived = mayHaveArrived;
      const ms = RETRY_DELAYS_MS[retries];
      if (!ms || !canRetry(error, isRepeatable)) throw error;
      await pause(isOverload(error) ? OVERLOAD_DELAY_MS * (1 + Math.random()) : ms);
    }
  }
}
