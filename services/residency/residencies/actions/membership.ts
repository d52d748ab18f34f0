import { DEFAULT_HOURS } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import {
  type BuildingDoc,
  buildActiveResidencyKey,
  type ResidencyDoc,
} from "../../model.ts";
import { BUILDINGS, RESIDENCIES, units } from "../../repository.ts";

interface LookupResult {
  buildings: BuildingDoc[];
  residencies: ResidencyDoc[];
}

/**
 * Returns a unit's building, and whether the user lives in the unit. It uses a single aggregation, because every new
 * ticket and booking waits for this call.
 */
export const membership = implement("residency.membership", async ({ params, store }) => {
  const { userId, unitId } = params;
  const verifiedPipeline = [
    { $match: { live: buildActiveResidencyKey(userId, unitId), status: "verified" } },
  ];
  const [result] = await units(store.db)
    .aggregate<LookupResult>([
      { $match: { _id: unitId } },
      // The empty `pipeline` is an optimisation. Without it, MongoDB runs this `$lookup` in its slot-based query
      // engine, which takes a third longer.
      {
        $lookup: {
          from: BUILDINGS,
          localField: "buildingId",
          foreignField: "_id",
          pipeline: [],
          as: "buildings",
        },
      },
      { $lookup: { from: RESIDENCIES, pipeline: verifiedPipeline, as: "residencies" } },
    ])
    .toArray();
  const [building] = result?.buildings ?? [];
  const [residency] = result?.residencies ?? [];
  return {
    verified: residency !== undefined,
    buildingId: building?._id ?? null,
    timeZone: building?.timeZone ?? null,
    businessHours: building ? (building.businessHours ?? DEFAULT_HOURS) : null,
    relation: residency?.relation ?? null,
  };
});
