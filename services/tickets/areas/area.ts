import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { isDuplicateKey } from "#backbone/support";
import { saveName } from "#shared/directory/name-handlers";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { AreaNameTakenError } from "../errors.ts";
import { AreaSchema } from "./schemas.ts";

export interface AreaDoc extends ResourceDoc {
  buildingId: string;
  name: string;
  /** A normalised form of the name, for comparing names regardless of case and spacing. It is unique in the building. */
  nameKey: string;
  retired: boolean;
}

export const areas = declareCollection<AreaDoc>("areas");
export const ensureAreaIndexes = (db: Db): Promise<string[]> =>
  areas(db).createIndexes([
    { key: { buildingId: 1, nameKey: 1 }, unique: true },
    { key: { buildingId: 1, _id: -1 } },
  ]);

/**
 * Inserts or updates a common area.
 * @throws AreaNameTakenError if the building has another area with this name
 */
export async function saveArea(tx: Tx<"tickets">, area: AreaDoc): Promise<void> {
  const { _id, ...fields } = area;
  try {
    await areas(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
  } catch (error) {
    throw isDuplicateKey(error) ? new AreaNameTakenError(area.name) : error;
  }
  await saveName(tx, area);
}

export const viewArea = viewOf(AreaSchema);
