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

/**
 * Whether the value is a number of milliseconds of at most a year. A larger number is probably a point in time. A
 * negative one, such as the distance to a past time, means no delay.
 */
export const isDelay = (ms: unknown): ms is number =>
  Number.isFinite(ms) && Math.abs(ms as number) <= 366 * DAY_MS;
