/**
 * Looks up the current names of units and buildings. Both collections belong to this service, so two queries are enough
 * for a whole page of results.
 */
import type { Filter, FindOptions, WithId } from "mongodb";
import type { Doc } from "#backbone/support";
import {
  type PlaceNames,
  type ResidencyDoc,
  type UnitDoc,
  viewResidency,
} from "../model.ts";
import { BUILDINGS, UNITS } from "../repository.ts";

type PlaceIds = Pick<ResidencyDoc, "unitId" | "buildingId">;
/** The part of a database or transaction that is needed to read a collection. Callers can pass either. */
interface CollectionReader {
  collection<D extends Doc>(
    name: string,
  ): {
    find(filter: Filter<D>, options: FindOptions): { toArray(): Promise<WithId<D>[]> };
  };
}
type NamedDoc = Pick<UnitDoc, "_id" | "name">;

async function loadNames(
  reader: CollectionReader,
  collectionName: string,
  ids: readonly string[],
): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map();
  const filter = { _id: { $in: [...new Set(ids)] } };
  const docs = await reader
    .collection<NamedDoc>(collectionName)
    .find(filter, { projection: { name: 1 } })
    .toArray();
  return new Map(docs.map((doc) => [doc._id, doc.name]));
}

export async function loadPlaceNames(
  reader: CollectionReader,
  places: readonly PlaceIds[],
): Promise<(place: PlaceIds) => PlaceNames> {
  const unitNames = await loadNames(
    reader,
    UNITS,
    places.map(({ unitId }) => unitId),
  );
  const buildingNames = await loadNames(
    reader,
    BUILDINGS,
    places.map(({ buildingId }) => buildingId),
  );
  return ({ unitId, buildingId }) => ({
    unitName: unitNames.get(unitId) ?? "",
    buildingName: buildingNames.get(buildingId) ?? "",
  });
}

export const loadResidencyView = async (reader: CollectionReader, doc: ResidencyDoc) =>
  viewResidency(doc, (await loadPlaceNames(reader, [doc]))(doc));
