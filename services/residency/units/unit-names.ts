/**
 * The unique index for unit names within a building, and its upgrade: units of earlier versions have no key yet, and
 * names that used to differ may now be equal.
 */
import { type Collection, type Db, MongoBulkWriteError } from "mongodb";
import type { Logger } from "#backbone";
import { dropIndexes, isAllDuplicateKeys, upgradeDocuments } from "#backbone/support";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { units } from "../repository.ts";

type Units = Collection<UnitDoc>;
type OldUnit = Pick<UnitDoc, "_id" | "name" | "retiredAt"> & Partial<UnitDoc>;

/** Keys of an earlier version, in which `A 1` differed from `A1`. */
const SPACED = /\p{L} \p{N}|\p{N} \p{L}/u;
/** Used by an earlier version, which only ignored case. */
const OLD_INDEX = "name_in_building";

export async function ensureUnitNameIndex(db: Db): Promise<void> {
  await db.collection("units").createIndexes([
    {
      key: { buildingId: 1, nameKey: 1 },
      name: "key_in_building",
      unique: true,
      // Old nodes may still create units without a key during an upgrade. They get one after it.
      partialFilterExpression: { nameKey: { $exists: true } },
    },
  ]);
}

export async function ensureUnitNames(
  db: Db,
  logger: Pick<Logger, "info" | "warn">,
): Promise<void> {
  await dropIndexes(units(db), [OLD_INDEX]);
  await upgradeDocuments(
    units(db).find<OldUnit>(
      { $or: [{ nameKey: { $exists: false } }, { nameKey: SPACED }] },
      { projection: { name: 1, nameKey: 1, retiredAt: 1 } },
    ),
    (old) => keyAll(units(db), old, logger),
    logger,
  );
}

/** A separate key, for retired units and for those whose name now equals that of another one. */
export const ownKey = ({ _id, name }: Pick<UnitDoc, "_id" | "name">): string =>
  `${unitKey(name)}\n${_id}`;

async function keyAll(
  units: Units,
  old: readonly OldUnit[],
  logger: Pick<Logger, "warn">,
): Promise<void> {
  const write = (some: readonly OldUnit[], keyOf: (unit: OldUnit) => string) =>
    units.bulkWrite(
      some.map((unit) => ({
        updateOne: {
          filter: { _id: unit._id, nameKey: unit.nameKey ?? { $exists: false } },
          update: { $set: { nameKey: keyOf(unit) } },
        },
      })),
      { ordered: false },
    );
  try {
    await write(old, (unit) => (unit.retiredAt ? ownKey(unit) : unitKey(unit.name)));
  } catch (error) {
    if (!(error instanceof MongoBulkWriteError && isAllDuplicateKeys(error))) throw error;
    const twins = [error.writeErrors].flat().flatMap(({ index }) => old[index] ?? []);
    await write(twins, ownKey);
    logger.warn(
      `These units have the same name as others in their buildings: ${twins.map(({ _id }) => _id).join(", ")}. Rename them.`,
    );
  }
}
