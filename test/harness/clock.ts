/** A clock that tests can move forward, for example with `await clock.advance(60_000)`. */
export interface TestClock {
  (): Date;
  /** The number of milliseconds by which this clock is ahead of the real time. */
  readonly ahead: number;
  /**
   * Moves the clock forward by `ms`. Before and after the move, it waits until all services that use the clock are
   * idle, so the jobs that became due have run when it resolves.
   */
  advance(ms: number): Promise<void>;
  /** Sets the clock to `ms` ahead of the real time. Before and after the move, it waits until the services are idle. */
  setAhead(ms: number): Promise<void>;
  /** Moves the clock without waiting. Use it before the services start, or to interrupt work that is running. */
  jump(ms: number): void;
  /** One function for each test environment ("world") that uses this clock. It waits until that world is idle. */
  readonly worlds: Set<() => Promise<void>>;
}

export function createTestClock(): TestClock {
  const worlds: TestClock["worlds"] = new Set();
  const settleWorlds = () =>
    Promise.all([...worlds].map((waitUntilIdle) => waitUntilIdle()));
  const move = async (getDeltaMs: () => number): Promise<void> => {
    await settleWorlds();
    clock.jump(getDeltaMs());
    await settleWorlds();
  };
  const clock = Object.assign((): Date => new Date(Date.now() + clock.ahead), {
    ahead: 0,
    advance: (ms: number): Promise<void> => move(() => ms),
    setAhead: (ms: number): Promise<void> => move(() => ms - clock.ahead),
    jump: (ms: number): void => {
      clock.ahead += ms;
    },
    worlds,
  });
  return clock;
}
