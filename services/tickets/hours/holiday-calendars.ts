/** Runs in a worker thread: `date-holidays` needs 40 MB of memory, and is slow to load and with lunar calendars. */
import Holidays from "date-holidays";
import { DAY_MS } from "#backbone/basics";

export interface Holiday {
  /** YYYY-MM-DD */
  date: string;
  name: string;
}
export interface Place {
  country: string;
  region?: string;
}

/** The part of the place for which there is no calendar. */
export function unknownPart({
  country,
  region,
}: Place): "country" | "region" | undefined {
  const all = new Holidays();
  if (!Object.hasOwn(all.getCountries(), country)) return "country";
  return region === undefined || Object.hasOwn(all.getStates(country) ?? {}, region)
    ? undefined
    : "region";
}

export function holidaysIn({ country, region = "" }: Place, year: number): Holiday[] {
  const calendar = new Holidays(
    { country, ...(region !== "" && { state: region }) },
    { timezone: "UTC", types: ["public"] },
  );
  return calendar.getHolidays(year).flatMap(({ date, start, end, name }): Holiday[] => {
    const days = Math.round((end.getTime() - start.getTime()) / DAY_MS);
    const first = Date.parse(`${date.slice(0, 10)}T00:00:00Z`);
    return Array.from({ length: days }, (_, day) => ({
      date: new Date(first + day * DAY_MS).toISOString().slice(0, 10),
      name,
    }));
  });
}
