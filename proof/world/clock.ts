/** A clock that tests move: `await clock.advance(60_000)`. */
export interface TestClock {
  (): Date;
  /** Milliseconds ahead of the real time. */
  readonly ahead: number;
  /** Lets the worlds that use it settle, moves, and lets them settle again, which runs the jobs that have become due. */
  advance(ms: number): Promise<void>;
  /** The same, to this many milliseconds ahead of the real time. */
  setAhead(ms: number): Promise<void>;
  /** Moves without waiting: before a world starts, or to interrupt work that is running. */
  jump(ms: number): void;
  /** The `settled` of each world that uses it. */
  readonly worlds: Set<() => Promise<void>>;
}

export function testClock(): TestClock {
  const worlds: TestClock["worlds"] = new Set();
  const settle = () => Promise.all([...worlds].map((settled) => settled()));
  const move = async (by: () => number): Promise<void> => {
    await settle();
    clock.jump(by());
    await settle();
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
