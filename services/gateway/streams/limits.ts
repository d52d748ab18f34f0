/** Limits and intervals of all kinds of streams. */

/** Streams of one person (devices and tabs) per gateway. */
export const MOST_PER_PERSON = 10;
export const TICK_MS = 1_000;
/**
 * Changed permissions are announced immediately. If the announcement is lost, they are noticed within this time.
 * Milliseconds.
 */
const CHECK_WITHIN_MS = 60_000;
/** When a gateway stops, its clients reconnect spread over this time. Milliseconds. */
const SPREAD_MS = 3_000;

/** `performance.now()` of the next check of a stream's permissions, randomised so that they are not all due at once. */
export const nextCheck = (): number =>
  performance.now() + CHECK_WITHIN_MS * (0.5 + Math.random() / 2);
export const retryMs = (): number => 500 + Math.floor(Math.random() * SPREAD_MS);
