/**
 * Helpers for calendar days. Payment terms and reminders count days in the building's time zone. This file does not
 * access the database.
 */

import { DAY_MS } from "#backbone/basics";
import { addDays, toLocalDate, toLocalDay, toTimestamp } from "#shared/days";

export { addDays, toLocalDay };

/** Returns the last millisecond of a day. */
export const endOfDay = (day: Temporal.PlainDate | string, timeZone: string): Date =>
  new Date(toTimestamp(day, timeZone, "24:00") - 1);

export const endOfDayAfter = (time: Date, days: number, zone: string): Date =>
  endOfDay(toLocalDate(time, zone).add({ days }), zone);

/** Returns 09:00 on the day that is `days` days after `time`, so that no message is sent at midnight. */
export const morningAfter = (time: Date, days: number, zone: string): Date =>
  new Date(toTimestamp(toLocalDate(time, zone).add({ days }), zone, "09:00"));

/** Returns a MongoDB condition that matches the dates at most `days` days before or after `day`. */
export const buildDayRangeFilter = (day: string, days: number) => ({
  $gte: addDays(day, -days),
  $lte: addDays(day, days),
});

/** Returns the number of days from `from` to `to`, which is negative if `to` is earlier. */
export const countDaysBetween = (from: string, to: string): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS;

export const toUtcDay = (time: Date): string => time.toISOString().slice(0, 10);
