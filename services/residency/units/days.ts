import { DateTime } from "luxon";
import type { Change } from "#shared/value-history";

export const shiftDay = (day: string, days: number): string =>
  DateTime.fromISO(day).plus({ days }).toFormat("yyyy-MM-dd");

/**
 * Returns the last day that a manager has set for the unit's retirement. Returns null if no day was set, or if the unit
 * has been restored since.
 */
export function findLastDay({
  useChanges = [],
}: {
  useChanges?: Change<boolean>[];
}): string | null {
  const lastChange = useChanges.at(-1);
  return lastChange?.from && !lastChange.value ? shiftDay(lastChange.from, -1) : null;
}
