/** Saves the fee shares, areas and payers of units. The earlier shares and areas stay in their history. */
import type { HandlersOf, Tx } from "#backbone";
import { type History, newestIn, unchanged, withChange } from "#shared/dated";
import { type FeeUnitDoc, feeUnits } from "./repository.ts";

type Measure = "share" | "area";
export type FeeUnitChange = { unitId: string } & Partial<
  Pick<FeeUnitDoc, Measure | "holders">
>;

/** A node of an earlier release changes a value without its history, which is then outdated. */
export function listMeasures(
  unit: FeeUnitDoc | undefined,
  name: Measure,
): History<number | null> {
  const [value, history] = [unit?.[name] ?? null, unit?.history?.[name]];
  return history && newestIn(history) === value ? history : unchanged(value);
}

/** @param when `from` is null if no day is named */
export async function saveFeeUnits(
  tx: Tx<"billing">,
  buildingId: string,
  changes: readonly FeeUnitChange[],
  when: { at: string; from: string | null },
): Promise<void> {
  const collection = feeUnits(tx);
  const stored = await collection
    .find({ _id: { $in: changes.map(({ unitId }) => unitId) } })
    .toArray();
  const units = new Map(stored.map((unit) => [unit._id, unit]));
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
      if (value === undefined || (when.from === null && value === unit[name])) continue;
      const history = withChange(listMeasures(unit, name), { ...when, value });
      unit[name] = newestIn(history);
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
