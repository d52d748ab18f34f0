/** The limits and intervals that all streams of server-sent events share. */

/**
 * The number of streams that one user may have open on one gateway, from all their devices and tabs. Streams of changes
 * and streams of the console's Overview are counted separately.
 */
export const MAX_STREAMS_PER_USER = 10;
export const TICK_MS = 1_000;
/**
 * The longest time between two checks of a stream's permissions. A change normally triggers a check at once, so this
 * matters only if the message about the change is lost.
 */
const MAX_RECHECK_INTERVAL_MS = 60_000;
/**
 * Clients wait half a second plus a random part of this time before they reconnect, so that they don't all return at
 * once after a gateway stops.
 */
const RECONNECT_JITTER_MS = 3_000;

/**
 * Returns the time of the next check of a stream's permissions, on the clock of `performance.now()`. It is randomised,
 * so that the checks of all streams aren't due at once.
 */
export const computeNextCheckTime = (): number =>
  performance.now() + MAX_RECHECK_INTERVAL_MS * (0.5 + Math.random() / 2);
export const randomRetryMs = (): number =>
  500 + Math.floor(Math.random() * RECONNECT_JITTER_MS);
