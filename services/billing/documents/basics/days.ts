/**
 * Helpers for calendar days. Payment terms and reminders count days in the building's time zone. This file does not
 * access the database.
 */
import { DateTime } from "luxon";
import { DAY_MS } from "#backbone/basics";

const addDaysInZone = (time: Date, days: number, zone: string): DateTime =>
  DateTime.fromJSDate(time, { zone }).plus({ days });

export const endOfDay = (day: string, timeZone: string): Date =>
  DateTime.fromISO(day, { zone: timeZone }).endOf("day").toJSDate();

export const endOfDayAfter = (time: Date, days: number, zone: string): Date =>
  addDaysInZone(time, days, zone).endOf("day").toJSDate();

/** Returns 09:00 on the day that is `days` days after `time`, so that no message is sent at midnight. */
export const morningAfter = (time: Date, days: number, zone: string): Date =>
  addDaysInZone(time, days, zone).set({ hour: 9 }).startOf("hour").toJSDate();

/** Returns the date of `time` in the given time zone, such as `2026-01-31`. */
export const toLocalDay = (time: Date, zone: string): string =>
  DateTime.fromJSDate(time, { zone }).toFormat("yyyy-MM-dd");

export const addDays = (day: string, days: number): string =>
  DateTime.fromISO(day, { zone: "utc" }).plus({ days }).toFormat("yyyy-MM-dd");

/** Returns a MongoDB condition that matches the dates at most `days` days before or after `day`. */
export const buildDayRangeFilter = (day: string, days: number) => ({
  $gte: addDays(day, -days),
  $lte: addDays(day, days),
});

/** Returns the number of days from `from` to `to`, which is negative if `to` is earlier. */
export const countDaysBetween = (from: string, to: string): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS;

export const toUtcDay = (time: Date): string => time.toISOString().slice(0, 10);
