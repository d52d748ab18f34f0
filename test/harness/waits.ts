/** Helpers that wait for a condition, and helpers that measure durations reliably on a busy machine. */
import { setTimeout as delay } from "node:timers/promises";
import { withTimeout } from "#backbone/basics";

export const DEADLINE_MS = Number(process.env.TEST_DEADLINE_MS ?? 30_000);

/**
 * The duration of the relay's lease (a lock that expires) in tests. It is long because a busy machine may delay the
 * renewal, and a short lease would then expire.
 */
export const LONG_LEASE_MS = 10_000;

export interface WaitOptions {
  /**
   * How long to wait before failing. The default is TEST_DEADLINE_MS, or else 30,000. It only ends a failing test, so
   * don't use it to assert speed.
   */
  deadlineMs?: number;
  /** Describes what is awaited. It appears in the error if the deadline passes. */
  message: string | (() => string);
  /**
   * The time between two checks. By default it grows from 20 to 200 ms, because each check takes CPU time from the
   * awaited work.
   */
  everyMs?: number;
}

/** Polls `condition` until it returns a truthy value, and returns that value. Rejects with `message` at the deadline. */
export async function waitFor<T>(
  condition: () => T | Promise<T>,
  { deadlineMs = DEADLINE_MS, message, everyMs }: WaitOptions,
): Promise<NonNullable<T>> {
  const startedAt = performance.now();
  for (;;) {
    const value = await condition();
    if (value) return value as NonNullable<T>;
    const waitedMs = performance.now() - startedAt;
    if (waitedMs > deadlineMs)
      throw new Error(
        `Waited ${deadlineMs} ms in vain: ${typeof message === "string" ? message : message()}`,
      );
    await delay(everyMs ?? Math.min(200, Math.max(20, waitedMs / 5)));
  }
}

/**
 * Waits until the system is idle, and then calls `find` once.
 * @returns the result of `find`
 * @throws Error with `message` if that result is falsy
 */
export type WhenSettled = <T>(
  find: () => T | Promise<T>,
  message: WaitOptions["message"],
) => Promise<NonNullable<T>>;

/**
 * Creates a function that waits until the system is idle, and then checks a condition.
 * @param settled waits until the system is idle. Omit it if the system runs in other processes, and the condition is
 * polled instead.
 */
export const createWhenSettled =
  (settled?: () => Promise<void>): WhenSettled =>
  async (find, message) => {
    if (!settled) return waitFor(find, { message });
    await settled();
    const result = await find();
    if (result) return result;
    throw new Error(
      `Settled without: ${typeof message === "string" ? message : message()}`,
    );
  };

/**
 * Wraps `run` so that its executions never overlap. All callers who arrive during one execution share the next
 * execution, which starts after their calls.
 */
export function coalesceRuns(run: () => Promise<void>): () => Promise<void> {
  let previousRun: Promise<unknown> = Promise.resolve();
  let nextRun: Promise<void> | undefined;
  return () => {
    nextRun ??= previousRun.then(() => {
      nextRun = undefined;
      return run();
    });
    previousRun = nextRun.catch(() => {});
    return nextRun;
  };
}

/** Rejects if `work` takes longer than `ms`. The work itself is not cancelled. */
export const withDeadline = <T>(ms: number, work: Promise<T>): Promise<T> =>
  withTimeout(ms, work, () => new Error(`It was not done after ${ms / 1_000} s.`));

/**
 * Measures how long a revoked permission keeps working, by polling until `isAllowed` returns false. A slow machine only
 * delays the checks, so it can't inflate the result.
 * @returns the milliseconds from this call to the start of the last check that returned true
 */
export async function measureAccessMs(
  isAllowed: () => Promise<boolean>,
  message: string,
): Promise<number> {
  const startedAt = performance.now();
  let lastAllowedAt = startedAt;
  const hasEnded = async (): Promise<boolean> => {
    const checkedAt = performance.now();
    if (!(await isAllowed())) return true;
    lastAllowedAt = checkedAt;
    return false;
  };
  await waitFor(hasEnded, { message });
  return lastAllowedAt - startedAt;
}

const MAX_ATTEMPTS = 5;

/**
 * Repeats a time measurement up to five times, until it is within the limit. A brief stall of the machine then delays
 * one attempt, but does not fail the test.
 * @param attempt runs the measured work, and returns how many milliseconds it took
 * @returns the duration of the first attempt within the limit, or else of the last attempt
 */
export async function measureWithRetries(
  limitMs: number,
  attempt: (index: number) => Promise<number>,
): Promise<number> {
  for (let index = 0; ; index++) {
    const tookMs = await attempt(index);
    if (tookMs <= limitMs || index === MAX_ATTEMPTS - 1) return tookMs;
  }
}
