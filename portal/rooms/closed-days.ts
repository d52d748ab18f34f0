/** Converts between periods of closure and the API's list of special days, which has one entry for each date. */
import type { Period } from "../language/format-period.ts";
import { addDays } from "../language/period.ts";

export interface SpecialDay {
  date: string;
  /** The day's opening hours. An empty list closes the day. */
  hours: { from: string; to: string }[];
  note?: string;
  yearly?: boolean;
}

export type Closure = Period & { note: string | undefined };

const byDate = (a: SpecialDay, b: SpecialDay): number => a.date.localeCompare(b.date);

/** Returns the closures from today on. Consecutive closed days with the same note form one closure. */
export function listClosures(days: readonly SpecialDay[], today: string): Closure[] {
  const closures: Closure[] = [];
  for (const { date, hours, note, yearly } of days.toSorted(byDate)) {
    if (date < today || hours.length > 0 || yearly) continue;
    const last = closures.at(-1);
    if (last && last.note === note && addDays(last.to, 1) === date) last.to = date;
    else closures.push({ from: date, to: date, note });
  }
  return closures;
}

export const removeClosure = (
  days: readonly SpecialDay[],
  { from, to }: Period,
): SpecialDay[] => days.filter(({ date, yearly }) => yearly || date < from || date > to);

/** Adds a closure. The oldest past days are dropped if the list would otherwise have more than `maxDays` entries. */
export function addClosure(
  days: readonly SpecialDay[],
  { from, to, note }: Closure,
  { today, maxDays }: { today: string; maxDays: number },
): SpecialDay[] {
  const newDays = removeClosure(days, { from, to });
  for (let date = from; date <= to; date = addDays(date, 1))
    newDays.push({ date, hours: [], ...(note && { note }) });
  return newDays
    .toSorted(byDate)
    .filter(
      ({ date, yearly }, index) =>
        yearly || date >= today || index >= newDays.length - maxDays,
    );
}
