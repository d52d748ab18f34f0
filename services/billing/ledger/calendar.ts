/** Decides the day on which an entry is booked. Pure. */
import { DateTime } from "luxon";

export interface Calendar {
  timeZone: string;
  /** The last closed day; null if none is closed. */
  closedUntil: string | null;
}

export interface Dated {
  /** The day of the journal, in the building's time zone. */
  day: string;
  /** The day on which the money moved. Only if that was closed when the entry arrived. */
  movedOn?: string;
}

export const dayIn = (time: Date, zone: string): string =>
  DateTime.fromJSDate(time, { zone }).toISODate() as string;

export const dayAfter = (day: string): string =>
  DateTime.fromISO(day, { zone: "UTC" }).plus({ days: 1 }).toISODate() as string;

export function dated(moved: string | Date, { timeZone, closedUntil }: Calendar): Dated {
  const day = typeof moved === "string" ? moved : dayIn(moved, timeZone);
  return closedUntil !== null && day <= closedUntil
    ? { day: dayAfter(closedUntil), movedOn: day }
    : { day };
}
