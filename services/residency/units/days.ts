import { addDays } from "#shared/days";
import type { Change } from "#shared/value-history";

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
  return lastChange?.from && !lastChange.value ? addDays(lastChange.from, -1) : null;
}
