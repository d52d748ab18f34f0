/** Payment terms and reminders count days of the building's calendar. Pure. */
import { DateTime } from "luxon";

const dayAfter = (time: Date, days: number, zone: string): DateTime =>
  DateTime.fromJSDate(time, { zone }).plus({ days });

export const endOfDayAfter = (time: Date, days: number, zone: string): Date =>
  dayAfter(time, days, zone).endOf("day").toJSDate();

/** 09:00, so that nobody is written to at midnight. */
export const morningAfter = (time: Date, days: number, zone: string): Date =>
  dayAfter(time, days, zone).set({ hour: 9 }).startOf("hour").toJSDate();
