/** The demo's ways to wait. Each has an end. */
import { setTimeout as delay } from "node:timers/promises";

/** How long the demo waits for an overloaded machine. */
export const PATIENCE_MS = 60_000;
const FIRST_PAUSE_MS = 50;
const LONGEST_PAUSE_MS = 2_000;

export interface RepeatOptions {
  /** Ends the pauses. Work that has begun is not cut off, so that its answer is recorded. */
  signal: AbortSignal | undefined;
  /** Counted from the first failure. */
  forMs?: number;
  isTransient?: (error: unknown) => boolean;
}

/** Repeats `work` with growing pauses until it succeeds. @throws its last error */
export async function repeat<T>(
  work: () => Promise<T>,
  { signal, forMs = PATIENCE_MS, isTransient = () => true }: RepeatOptions,
): Promise<T> {
  let deadline: number | undefined;
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MS)) {
    signal?.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      deadline ??= performance.now() + forMs;
      if (!isTransient(error) || performance.now() > deadline) throw error;
    }
    await delay(pause, undefined, signal && { signal });
  }
}

class NotYetError extends Error {}

/** Asks until there is an answer. @throws Error if none comes, and those of `ask` */
export const eventually = <T>(
  what: string,
  ask: () => Promise<T | undefined>,
): Promise<T> =>
  repeat(
    async () => {
      const answer = await ask();
      if (answer === undefined) throw new NotYetError(`${what} has not come.`);
      return answer;
    },
    // A stop reaches it through the requests of `ask`.
    { signal: undefined, isTransient: (error) => error instanceof NotYetError },
  );
