/** Waits for a server that has just been started. */
import { setTimeout as delay } from "node:timers/promises";

const POLL_INTERVAL_MS = 100;

/**
 * Calls `isReady` repeatedly until it returns true or throws. Returns false if `timeoutMs` passes first.
 * @param isReady receives the remaining time to use as its own timeout, because on a busy machine a single check may
 * take seconds
 */
export async function waitUntilReady(
  timeoutMs: number,
  isReady: (remainingMs: number) => Promise<boolean>,
): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  for (
    let remainingMs = timeoutMs;
    remainingMs > 0;
    remainingMs = Math.ceil(deadline - performance.now())
  ) {
    if (await isReady(remainingMs)) return true;
    await delay(POLL_INTERVAL_MS);
  }
  return false;
}
