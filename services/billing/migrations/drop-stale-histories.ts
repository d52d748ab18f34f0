/**
 * A migration for units whose share or area was changed by a release that kept no history of it. The history then
 * doesn't end in the current value. It is removed, so that the current value applies to all days.
 */
import { type Migration, WITHOUT_DEADLINE } from "#backbone/support";
import { getLatestValue } from "#shared/value-history";
import { feeUnits } from "../sources/house-fees/repository.ts";

export const dropStaleHistories: Migration = async (db) => {
  const units = feeUnits(db).find({ history: { $exists: true } }, WITHOUT_DEADLINE);
  for await (const unit of units)
    for (const name of ["share", "area"] as const) {
      const [value, history] = [unit[name] ?? null, unit.history?.[name]];
      if (!history || getLatestValue(history) === value) continue;
      // The filter skips a unit that a manager has changed meanwhile, which has given it a new history.
      await feeUnits(db).updateOne(
        { _id: unit._id, [`history.${name}`]: history },
        { $unset: { [`history.${name}`]: "" } },
      );
    }
};
