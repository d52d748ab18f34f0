/**
 * The amounts that individual units pay instead of their plan's amount, and from when. This file does not access the
 * database.
 */

export interface UnitAmount {
  unitId: string;
  /** The day from which the amount applies. It is always the first day of a period. */
  from: string;
  /** If it is null, the unit pays the plan's amount again. */
  amount: number | null;
}

/**
 * Returns the individual amounts that apply on `day`, by unit id.
 * @param unitAmounts must list each unit's amounts oldest first
 */
export const findUnitAmounts = (
  unitAmounts: readonly UnitAmount[],
  day: string,
): Map<string, number | null> =>
  new Map(
    unitAmounts
      .filter(({ from }) => from <= day)
      .map(({ unitId, amount }) => [unitId, amount]),
  );

/**
 * Returns the list with the given amounts set from the day `from`. An amount is stored even if it equals the unit's
 * previous amount, so that a later correction of last year's amount doesn't change this year's.
 */
export function setUnitAmounts(
  unitAmounts: readonly UnitAmount[],
  from: string,
  amounts: ReadonlyMap<string, number | null>,
): UnitAmount[] {
  const keptAmounts = unitAmounts.filter(
    (entry) => entry.from !== from || !amounts.has(entry.unitId),
  );
  const addedAmounts = [...amounts].map(([unitId, amount]) => ({ unitId, from, amount }));
  return [...keptAmounts, ...addedAmounts].sort((a, b) =>
    a.from + a.unitId < b.from + b.unitId ? -1 : 1,
  );
}
