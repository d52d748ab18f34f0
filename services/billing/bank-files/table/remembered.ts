import type { Db } from "mongodb";
import { statements } from "../repository.ts";
import type { Mapping } from "./read-export.ts";

/** The options with which the building's last table was imported that had any. */
export async function rememberedFor(
  db: Db,
  buildingId: string,
): Promise<Mapping | undefined> {
  const last = await statements(db).findOne(
    { buildingId, mapping: { $exists: true } },
    { sort: { _id: -1 }, projection: { mapping: 1 } },
  );
  return last?.mapping;
}
