/**
 * Looks up public holidays. This file runs in a worker thread, because the package `date-holidays` needs 40 MB of
 * memory, loads slowly, and is slow for lunar calendars.
 */
import Holidays from "date-holidays";
import { DAY_MS } from "#backbone/basics";

export interface Holiday {
  /** The day, in the format YYYY-MM-DD. */
  date: string;
  name: string;
}
export interface HolidayRegion {
  country: string;
  region?: string;
}

/** Returns "country" or "region" if no holiday calendar exists for that value, or undefined if both are known. */
export function unknownPart({
  country,
  region,
}: HolidayRegion): "country" | "region" | undefined {
  const holidays = new Holidays();
  if (!Object.hasOwn(holidays.getCountries(), country)) return "country";
  return region === undefined || Object.hasOwn(holidays.getStates(country) ?? {}, region)
    ? undefined
    : "region";
}

export function holidaysIn(
  { country, region = "" }: HolidayRegion,
  year: number,
): Holiday[] {
  const calendar = new Holidays(
    { country, ...(region !== "" && { state: region }) },
    { timezone: "UTC", types: ["public"] },
  );
  return calendar.getHolidays(year).flatMap(({ date, start, end, name }): Holiday[] => {
    const dayCount = Math.round((end.getTime() - start.getTime()) / DAY_MS);
    const firstDayMs = Date.parse(`${date.slice(0, 10)}T00:00:00Z`);
    return Array.from({ length: dayCount }, (_, day) => ({
      date: new Date(firstDayMs + day * DAY_MS).toISOString().slice(0, 10),
      name,
    }));
  });
}
