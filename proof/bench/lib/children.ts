/** Tracks the processes and databases of a measurement, so that they are removed even after an interruption. */
type Stop = () => Promise<void>;
const running = new Set<Stop>();

/** @returns a stop function that is safe to call twice */
export function child(stop: Stop): Stop {
  let stopping: Promise<void> | undefined;
  const once: Stop = () => {
    running.delete(once);
    stopping ??= stop();
    return stopping;
  };
  running.add(once);
  return once;
}

/** Stops in reverse order, so that a process ends before its database is dropped. */
export async function stopChildren(): Promise<void> {
  for (const stop of [...running].reverse()) await stop().catch(() => {});
}
