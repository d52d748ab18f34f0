/**
 * Options that batch events, for handlers that access data only through `tx` (`pure`). An event waits (lingers) briefly
 * for further events, so that they are all handled in one transaction. This is much cheaper than a transaction for each
 * event. The events that the batch publishes then also reach their own consumers together.
 */

/**
 * Makes an event handler wait up to 250 ms to batch events. Use it if a user needs the handler's result soon but not at
 * once, for example on the next screen that they open.
 */
export const SHORT_LINGER = { lingerMs: 250, pure: true } as const;
/** Waits up to 500 ms to batch events. Use it if no user is waiting for the handler's result. */
export const LONG_LINGER = { lingerMs: 500, pure: true } as const;
