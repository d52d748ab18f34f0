/** Marketplace settings of a building. */

import type { Db } from "mongodb";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import { PlaceSchema } from "./providers/contract.ts";

export const PLACES = "places";
export const places = declareCollection<PlaceDoc>(PLACES);

/** The `_id` is that of the building. */
export interface PlaceDoc extends ResourceDoc {
  /** Basis points. */
  commissionRate: number;
}

const DEFAULTS = { commissionRate: 1_000, version: 0 };

export const placeOf = (buildingId: string, known: PlaceDoc | null): PlaceDoc =>
  known ?? {
    _id: buildingId,
    ...DEFAULTS,
    createdAt: new Date(0),
    updatedAt: new Date(0),
  };

export const findPlace = async (db: Db, buildingId: string): Promise<PlaceDoc> =>
  placeOf(buildingId, await places(db).findOne({ _id: buildingId }));

/** Existing jobs keep their commission. */
export const changePlace = (
  place: PlaceDoc,
  changes: { commissionRate?: number },
  now: Date,
): PlaceDoc =>
  revise(place, now, {
    ...changes,
    createdAt: place.version === 0 ? now : place.createdAt,
  });

export const viewPlace = viewOf(PlaceSchema, (_: PlaceDoc, currency: string) => ({
  currency,
}));
