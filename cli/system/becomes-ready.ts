/** Waits for a server that has just been started. */
import { setTimeout as delay } from "node:timers/promises";

const PAUSE_MS = 100;

/**
 * Asks again until the answer is yes, `ask` throws, or the time is over.
 * @param ask gets the time that is left: on a busy machine, every answer may take seconds
 */
export async function becomesReady(
  limitMs: number,
  ask: (leftMs: number) => Promise<boolean>,
): Promise<boolean> {
  const deadline = performance.now() + limitMs;
  for (let left = limitMs; left > 0; left = Math.ceil(deadline - performance.now())) {
    if (await ask(left)) return true;
    await delay(PAUSE_MS);
  }
  return false;
}
