/** Payment terms and reminders count days of the building's calendar. Pure. */
import { DateTime } from "luxon";
import { DAY_MS } from "#backbone/basics";

const dayAfter = (time: Date, days: number, zone: string): DateTime =>
  DateTime.fromJSDate(time, { zone }).plus({ days });

export const endOfDay = (day: string, timeZone: string): Date =>
  DateTime.fromISO(day, { zone: timeZone }).endOf("day").toJSDate();

export const endOfDayAfter = (time: Date, days: number, zone: string): Date =>
  dayAfter(time, days, zone).endOf("day").toJSDate();

/** 09:00, so that nobody is written to at midnight. */
export const morningAfter = (time: Date, days: number, zone: string): Date =>
  dayAfter(time, days, zone).set({ hour: 9 }).startOf("hour").toJSDate();

/** As 2026-01-31. */
export const dayIn = (time: Date, zone: string): string =>
  DateTime.fromJSDate(time, { zone }).toFormat("yyyy-MM-dd");

export const dayPlus = (day: string, days: number): string =>
  DateTime.fromISO(day, { zone: "utc" }).plus({ days }).toFormat("yyyy-MM-dd");

/** A filter for the days before and after one. */
export const daysAround = (day: string, days: number) => ({
  $gte: dayPlus(day, -days),
  $lte: dayPlus(day, days),
});

/** Below 0 if `to` is earlier. */
export const daysFrom = (from: string, to: string): number =>
  (Date.parse(to) - Date.parse(from)) / DAY_MS;

export const dayOf = (at: Date): string => at.toISOString().slice(0, 10);
