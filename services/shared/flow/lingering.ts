/**
 * Options of handlers that only use `tx`, and whose events may wait for others. A transaction costs much more than one more
 * event in it, and what it publishes then also travels on together.
 */

/** Somebody will look for the effect, but not sooner than they can tap. */
export const SOON = { lingerMs: 250, pure: true } as const;
/** Nobody waits for the effect. */
export const UNHURRIED = { lingerMs: 500, pure: true } as const;
