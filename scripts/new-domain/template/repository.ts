import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import type { ThingDoc } from "./model.ts";

export const THINGS = "things";
export const things = declareCollection<ThingDoc>(THINGS);

export async function ensureIndexes(db: Db): Promise<void> {
  await things(db).createIndexes([
    { key: { ownerId: 1, _id: -1 } },
    { key: { buildingId: 1, status: 1, _id: -1 } },
  ]);
}
