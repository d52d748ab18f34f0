/** Waiting for something to become true, without a promise in time; and promises in time on a busy machine. */
import { setTimeout as delay } from "node:timers/promises";
import { withTimeout } from "#backbone/basics";

export const DEADLINE_MS = Number(process.env.TEST_DEADLINE_MS ?? 30_000);

/** The relay's lease, unless a test is about it. A short one lapses when a busy machine holds up its renewal. */
export const LONG_LEASE_MS = 10_000;

export interface WaitOptions {
  /** Default 30,000, or TEST_DEADLINE_MS: ends a test that fails, and is no promise; a machine may be slow. */
  deadlineMs?: number;
  /** What was awaited: shown when it did not come. */
  message: string | (() => string);
  /** Default: 20, growing to 200, because each look takes processor time from what is awaited. */
  everyMs?: number;
}

/** Polls until `condition` gives something truthy; rejects with the message at the deadline. */
export async function waitFor<T>(
  condition: () => T | Promise<T>,
  { deadlineMs = DEADLINE_MS, message, everyMs }: WaitOptions,
): Promise<NonNullable<T>> {
  const since = performance.now();
  for (;;) {
    const value = await condition();
    if (value) return value as NonNullable<T>;
    const waitedMs = performance.now() - since;
    if (waitedMs > deadlineMs)
      throw new Error(
        `Waited ${deadlineMs} ms in vain: ${typeof message === "string" ? message : message()}`,
      );
    await delay(everyMs ?? Math.min(200, Math.max(20, waitedMs / 5)));
  }
}

/** Waits until the system is quiet, and then looks once. @returns what `find` gives @throws the message if that is falsy */
export type WhenSettled = <T>(
  find: () => T | Promise<T>,
  message: WaitOptions["message"],
) => Promise<NonNullable<T>>;

/** @param settled absent: the system runs in other processes, so only polling can tell */
export const createWhenSettled =
  (settled?: () => Promise<void>): WhenSettled =>
  async (find, message) => {
    if (!settled) return waitFor(find, { message });
    await settled();
    const found = await find();
    if (found) return found;
    throw new Error(
      `Settled without: ${typeof message === "string" ? message : message()}`,
    );
  };

/** Callers who come while `run` is running share the next run, which begins after all of them have called. */
export function shared(run: () => Promise<void>): () => Promise<void> {
  let last: Promise<unknown> = Promise.resolve();
  let next: Promise<void> | undefined;
  return () => {
    next ??= last.then(() => {
      next = undefined;
      return run();
    });
    last = next.catch(() => {});
    return next;
  };
}

/** Rejects when `work` takes longer; it goes on all the same. */
export const within = <T>(ms: number, work: Promise<T>): Promise<T> =>
  withTimeout(ms, work, () => new Error(`It was not done after ${ms / 1_000} s.`));

/**
 * Asks until nothing is allowed any more. A slow machine only asks later, so it can't make the result larger.
 * @returns how many milliseconds after this call the last question began that found something allowed
 */
export async function allowedFor(
  isAllowed: () => Promise<boolean>,
  message: string,
): Promise<number> {
  const since = performance.now();
  let last = since;
  const hasEnded = async (): Promise<boolean> => {
    const askedAt = performance.now();
    if (!(await isAllowed())) return true;
    last = askedAt;
    return false;
  };
  await waitFor(hasEnded, { message });
  return last - since;
}

const ATTEMPTS = 5;

/**
 * For a promise in time: a machine that stands still for a moment holds up some of the attempts, not all of them.
 * @param attempt gives the milliseconds that it took
 * @returns those of the first attempt that kept within the limit, else of the last
 */
export async function bestOf(
  limitMs: number,
  attempt: (index: number) => Promise<number>,
): Promise<number> {
  for (let index = 0; ; index++) {
    const tookMs = await attempt(index);
    if (tookMs <= limitMs || index === ATTEMPTS - 1) return tookMs;
  }
}
