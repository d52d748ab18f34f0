import { DateTime } from "luxon";
import type { Change } from "#shared/dated";

export const shiftDay = (day: string, days: number): string =>
  DateTime.fromISO(day).plus({ days }).toFormat("yyyy-MM-dd");

/** The day that a manager has named for a unit's removal, if that stands. */
export function findLastDay({
  useChanges = [],
}: {
  useChanges?: Change<boolean>[];
}): string | null {
  const last = useChanges.at(-1);
  return last?.from && !last.value ? shiftDay(last.from, -1) : null;
}
