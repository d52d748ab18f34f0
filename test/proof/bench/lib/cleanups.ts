/**
 * A function that stops a process or removes data of a benchmark. These functions are registered here, so that they
 * also run after an interruption.
 */
type Stop = () => Promise<void>;
const pendingCleanups = new Set<Stop>();

/**
 * Registers a function that `runCleanups` will call, unless it has been called before.
 * @returns a wrapper that runs `stop` only once, however often it is called
 */
export function registerCleanup(stop: Stop): Stop {
  let stopping: Promise<void> | undefined;
  const stopOnce: Stop = () => {
    pendingCleanups.delete(stopOnce);
    stopping ??= stop();
    return stopping;
  };
  pendingCleanups.add(stopOnce);
  return stopOnce;
}

/**
 * Runs the pending clean-ups in the reverse order of their registration, so that a process ends before its database is
 * dropped.
 */
export async function runCleanups(): Promise<void> {
  for (const stop of [...pendingCleanups].reverse()) await stop().catch(() => {});
}
