/** Current names of units and buildings. They belong to this service, so two reads are enough for a page. */
import type { Filter, FindOptions, WithId } from "mongodb";
import type { Doc } from "#backbone/support";
import {
  type PlaceNames,
  type ResidencyDoc,
  type UnitDoc,
  viewResidency,
} from "../model.ts";
import { BUILDINGS, UNITS } from "../repository.ts";

type Place = Pick<ResidencyDoc, "unitId" | "buildingId">;
/** A database or a transaction. */
interface Reader {
  collection<D extends Doc>(
    name: string,
  ): {
    find(filter: Filter<D>, options: FindOptions): { toArray(): Promise<WithId<D>[]> };
  };
}
type Named = Pick<UnitDoc, "_id" | "name">;

async function namesOf(
  reader: Reader,
  name: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map();
  const filter = { _id: { $in: [...new Set(ids)] } };
  const found = await reader
    .collection<Named>(name)
    .find(filter, { projection: { name: 1 } })
    .toArray();
  return new Map(found.map((one) => [one._id, one.name]));
}

export async function placesOf(
  reader: Reader,
  all: readonly Place[],
): Promise<(place: Place) => PlaceNames> {
  const units = await namesOf(
    reader,
    UNITS,
    all.map(({ unitId }) => unitId),
  );
  const buildings = await namesOf(
    reader,
    BUILDINGS,
    all.map(({ buildingId }) => buildingId),
  );
  return ({ unitId, buildingId }) => ({
    unitName: units.get(unitId) ?? "",
    buildingName: buildings.get(buildingId) ?? "",
  });
}

export const showResidency = async (reader: Reader, doc: ResidencyDoc) =>
  viewResidency(doc, (await placesOf(reader, [doc]))(doc));
