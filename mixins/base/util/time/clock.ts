/** Returns the current time. Code takes a clock as a parameter, so that tests can control the time. */
export type Clock = () => Date;
export const systemClock: Clock = () => new Date();

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
/** A day in seconds, the unit of MongoDB's TTL indexes. */
export const DAY_S = DAY_MS / 1_000;

export const later = (from: Date, ms: number): Date => new Date(from.getTime() + ms);
export const earlier = (from: Date, ms: number): Date => new Date(from.getTime() - ms);
