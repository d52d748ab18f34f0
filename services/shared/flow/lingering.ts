/**
 * Options for event handlers that access data only through `tx`. They make an event wait (linger) briefly, so that
 * several events are handled in one transaction. This is much cheaper than a transaction for each event, and the events
 * that the batch publishes also reach the next consumer together.
 */

/**
 * Waits up to 250 ms to batch events. Use it if a user will look for the handler's result, but only after their next
 * tap.
 */
export const SHORT_LINGER = { lingerMs: 250, pure: true } as const;
/** Waits up to 500 ms to batch events. Use it if no user is waiting for the handler's result. */
export const LONG_LINGER = { lingerMs: 500, pure: true } as const;

/** @deprecated Use `SHORT_LINGER`. This name keeps domains working that were written for release 1.6.0. */
export const SOON = SHORT_LINGER;
/** @deprecated Use `LONG_LINGER`. This name keeps domains working that were written for release 1.6.0. */
export const UNHURRIED = LONG_LINGER;
