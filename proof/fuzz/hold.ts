/** Measures how long the event loop is held, in processor time, so that a busy machine does not change the figure. */

function threadMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** @returns the result, and the most processor time between two turns of this thread's event loop during `work` */
export async function withHold<R>(work: () => Promise<R>): Promise<[R, number]> {
  let last = threadMs();
  let longest = 0;
  const look = (): void => {
    const now = threadMs();
    longest = Math.max(longest, now - last);
    last = now;
  };
  const timer = setInterval(look, 2);
  try {
    const result = await work();
    look();
    return [result, longest];
  } finally {
    clearInterval(timer);
  }
}
