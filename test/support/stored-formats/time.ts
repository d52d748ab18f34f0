/**
 * The simulated time at which recordings begin. It is in 2080, because MongoDB's TTL indexes use the real clock and
 * would delete the sessions, logs and claims of a recording from the past.
 */
export const RECORDING_BEGINS = new Date("2080-01-09T09:00:00Z");

/**
 * Shifts this process's `Date` to `time`, from where it keeps running. This is needed because ids and the demo's dates
 * use `Date`, not the product's clock.
 * @returns a function that restores the real `Date`
 */
export function travelTo(time: Date): () => void {
  const RealDate = Date;
  const offsetMs = time.getTime() - RealDate.now();
  const now = (): number => RealDate.now() + offsetMs;
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, args, child) =>
      Reflect.construct(target, args.length > 0 ? args : [now()], child),
    get: (target, key) => (key === "now" ? now : Reflect.get(target, key)),
  });
  return () => {
    globalThis.Date = RealDate;
  };
}
