/**
 * Saves the share, area and payers that are used for each unit's fees. Earlier shares and areas are kept in the unit's
 * history.
 */
import type { HandlersOf, Tx } from "#backbone";
import {
  createHistory,
  getLatestValue,
  type History,
  withChange,
} from "#shared/value-history";
import { type FeeUnitDoc, feeUnits } from "./repository.ts";

type Measure = "share" | "area";
export type FeeUnitChange = { unitId: string } & Partial<
  Pick<FeeUnitDoc, Measure | "holders">
>;

export const getMeasureHistory = (
  unit: FeeUnitDoc | undefined,
  name: Measure,
): History<number | null> => unit?.history?.[name] ?? createHistory(unit?.[name] ?? null);

/**
 * Saves changes to the shares, areas and payers of units.
 * @param timing `at` is when the changes were entered. `from` is the day from which they apply, or null if no day was
 * given.
 */
export async function saveFeeUnits(
  tx: Tx<"billing">,
  buildingId: string,
  changes: readonly FeeUnitChange[],
  timing: { at: string; from: string | null },
): Promise<void> {
  const collection = feeUnits(tx);
  const storedUnits = await collection
    .find({ _id: { $in: changes.map(({ unitId }) => unitId) } })
    .toArray();
  const units = new Map(storedUnits.map((unit) => [unit._id, unit]));
  for (const { unitId: _id, holders, ...measures } of changes) {
    const unit = units.get(_id) ?? {
      _id,
      buildingId,
      share: null,
      area: null,
      holders: null,
    };
    units.set(_id, unit);
    if (holders !== undefined) unit.holders = holders;
    for (const name of ["share", "area"] as const) {
      const value = measures[name];
      if (value === undefined || (timing.from === null && value === unit[name])) continue;
      const history = withChange(getMeasureHistory(unit, name), { ...timing, value });
      unit[name] = getLatestValue(history);
      unit.history = { ...unit.history, [name]: history };
    }
  }
  await collection.bulkWrite(
    [...units.values()].map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields }, upsert: true },
    })),
  );
}

export const onAreas = {
  "unit_areas.imported": ({ payload: { buildingId, units, from }, timestamp }, tx) =>
    saveFeeUnits(tx, buildingId, units, { at: timestamp.toISOString(), from }),
} satisfies HandlersOf<"billing">;
