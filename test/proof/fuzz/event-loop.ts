/**
 * Returns this thread's CPU time in milliseconds. Blocking of the event loop is measured in CPU time, so that a busy
 * machine doesn't change the result.
 */

function readThreadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/**
 * Runs `work`, and measures how long it blocks the event loop.
 * @returns the result of `work`, and the longest CPU time between two turns of the event loop, in milliseconds
 */
export async function measureLongestBlock<R>(
  work: () => Promise<R>,
): Promise<[R, number]> {
  let previousMs = readThreadCpuMs();
  let longestMs = 0;
  const sample = (): void => {
    const currentMs = readThreadCpuMs();
    longestMs = Math.max(longestMs, currentMs - previousMs);
    previousMs = currentMs;
  };
  const timer = setInterval(sample, 2);
  try {
    const result = await work();
    sample();
    return [result, longestMs];
  } finally {
    clearInterval(timer);
  }
}
