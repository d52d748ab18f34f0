/** Helpers with which the demo retries and polls, each with a time limit. */
import { setTimeout as delay } from "node:timers/promises";

/** How long the demo retries by default. The time is generous, because the machine may be overloaded. */
export const DEFAULT_RETRY_MS = 60_000;
const FIRST_PAUSE_MS = 50;
const MAX_PAUSE_MS = 2_000;

export interface RetryOptions {
  /** Stops the retries. An attempt in progress is not interrupted, so that its response can still be recorded. */
  signal: AbortSignal | undefined;
  /** How long to keep retrying, counted from the first failure. */
  timeoutMs?: number;
  isTransient?: (error: unknown) => boolean;
}

/**
 * Calls `work` until it succeeds, and doubles the pause after each failure, up to 2 s.
 * @throws the last error, if it is not transient or the time has run out
 */
export async function retry<T>(
  work: () => Promise<T>,
  { signal, timeoutMs = DEFAULT_RETRY_MS, isTransient = () => true }: RetryOptions,
): Promise<T> {
  let deadline: number | undefined;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    signal?.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      deadline ??= performance.now() + timeoutMs;
      if (!isTransient(error) || performance.now() > deadline) throw error;
    }
    await delay(pauseMs, undefined, signal && { signal });
  }
}

class NotYetError extends Error {}

/**
 * Calls `fetchValue` until it returns something other than undefined, and returns that value.
 * @throws Error if there is no value after a minute, or if `fetchValue` throws
 */
export const waitForValue = <T>(
  description: string,
  fetchValue: () => Promise<T | undefined>,
): Promise<T> =>
  retry(
    async () => {
      const value = await fetchValue();
      if (value === undefined) throw new NotYetError(`${description} has not come.`);
      return value;
    },
    // No signal is needed here, because the API requests in `fetchValue` throw when the demo is stopped.
    { signal: undefined, isTransient: (error) => error instanceof NotYetError },
  );
