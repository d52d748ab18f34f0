/**
 * Returns the delay before the next attempt in milliseconds. It is `firstMs` if `tries` is 0, and doubles with each
 * further try, up to `maxMs`.
 */
export const backOff = (tries: number, firstMs = 250, maxMs = 10_000): number =>
  Math.min(maxMs, firstMs * 2 ** Math.min(Math.max(0, tries), 20));
