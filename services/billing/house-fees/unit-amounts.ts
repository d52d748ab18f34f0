/** The amounts that single units pay instead of their plan's, over time. Pure. */

export interface UnitAmount {
  unitId: string;
  /** The first day of a period. */
  from: string;
  /** null: the plan's amount holds again. */
  amount: number | null;
}

/** @param all each unit's oldest first @returns by the unit's id */
export const findUnitAmounts = (
  all: readonly UnitAmount[],
  day: string,
): Map<string, number | null> =>
  new Map(
    all.filter(({ from }) => from <= day).map(({ unitId, amount }) => [unitId, amount]),
  );

/** An amount that repeats the previous one is stored too, so that correcting last year leaves this year alone. */
export function setUnitAmounts(
  all: readonly UnitAmount[],
  from: string,
  amounts: ReadonlyMap<string, number | null>,
): UnitAmount[] {
  const others = all.filter((one) => one.from !== from || !amounts.has(one.unitId));
  const added = [...amounts].map(([unitId, amount]) => ({ unitId, from, amount }));
  return [...others, ...added].sort((a, b) =>
    a.from + a.unitId < b.from + b.unitId ? -1 : 1,
  );
}
