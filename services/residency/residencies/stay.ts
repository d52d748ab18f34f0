/** Date helpers for a "stay": the first and last day of a person in a unit, as whole days in the building's time zone. */
import { toLocalDay, toTimestamp } from "#shared/days";
import { StayEmptyError, StayOverError } from "../errors.ts";

/** The first and last day of a person in a unit, as ISO dates. Both days are included. */
export interface Stay {
  /** The first day, or null if none is set. A stay without a first day counts as begun. */
  from: string | null;
  /** The last day, or null if no end is planned. */
  to: string | null;
}

export { toLocalDay };

/** Returns the moment at which the day begins in the time zone. */
export const startOfDay = (day: string, timeZone: string): Date =>
  new Date(toTimestamp(day, timeZone));
/** Returns the moment at which the day ends in the time zone, which is the start of the next day. */
export const endOfDay = (day: string, timeZone: string): Date =>
  new Date(toTimestamp(day, timeZone, "24:00"));

export const hasBegun = ({ from }: Stay, timeZone: string, now: Date): boolean =>
  from === null || startOfDay(from, timeZone) <= now;
export const hasEnded = ({ to }: Stay, timeZone: string, now: Date): boolean =>
  to !== null && endOfDay(to, timeZone) <= now;

/**
 * Checks that the last day is not before the first day.
 * @throws StayEmptyError
 */
export function checkDayOrder({ from, to }: Stay): void {
  if (from !== null && to !== null && to < from) throw new StayEmptyError();
}

/**
 * Checks that the last day is neither before the first day nor in the past.
 * @throws StayEmptyError, StayOverError
 */
export function checkStay(stay: Stay, timeZone: string, now: Date): void {
  checkDayOrder(stay);
  if (hasEnded(stay, timeZone, now)) throw new StayOverError();
}
