/** The normalised unit names (`nameKey`), which are unique in a building. */
import type { Db } from "mongodb";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";

export async function ensureUnitNameIndex(db: Db): Promise<void> {
  await db.collection("units").createIndexes([
    {
      key: { buildingId: 1, nameKey: 1 },
      name: "key_in_building",
      unique: true,
      // The index is partial, because units of earlier releases have no key until the migration has run, and indexes
      // are built before that.
      partialFilterExpression: { nameKey: { $exists: true } },
    },
  ]);
}

/**
 * Builds a name key that includes the unit's id, so that it can't collide with another key. It is used for retired
 * units, and for units whose name duplicates another unit's.
 */
export const buildUniqueNameKey = ({
  _id,
  name,
}: Pick<UnitDoc, "_id" | "name">): string => `${unitKey(name)}\n${_id}`;
