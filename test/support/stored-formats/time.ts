/**
 * Recordings are made and read in 2080. MongoDB's TTL indexes go by the real clock, and would delete the sessions, logs
 * and claims of a recording that lies in the past.
 */
export const RECORDING_BEGINS = new Date("2080-01-09T09:00:00Z");

/**
 * Sets the `Date` of this process, which goes on from there. Ids and the demo's dates come from it, not from the product's
 * clock. @returns the way back
 */
export function travelTo(time: Date): () => void {
  const real = Date;
  const ahead = time.getTime() - real.now();
  const now = (): number => real.now() + ahead;
  globalThis.Date = new Proxy(real, {
    construct: (target, args, child) =>
      Reflect.construct(target, args.length > 0 ? args : [now()], child),
    get: (target, key) => (key === "now" ? now : Reflect.get(target, key)),
  });
  return () => {
    globalThis.Date = real;
  };
}
