import { DEFAULT_HOURS } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import { type BuildingDoc, liveKey, type ResidencyDoc } from "../../model.ts";
import { BUILDINGS, RESIDENCIES, units } from "../../repository.ts";

interface Found {
  buildings: BuildingDoc[];
  residencies: ResidencyDoc[];
}

/** A single query, because creating tickets and bookings waits for it. */
export const membership = implement("residency.membership", async ({ params, store }) => {
  const { userId, unitId } = params;
  const verified = [{ $match: { live: liveKey(userId, unitId), status: "verified" } }];
  const [found] = await units(store.db)
    .aggregate<Found>([
      { $match: { _id: unitId } },
      // The pipeline, even if empty, avoids planning by the slot-based engine, which takes a third longer.
      {
        $lookup: {
          from: BUILDINGS,
          localField: "buildingId",
          foreignField: "_id",
          pipeline: [],
          as: "buildings",
        },
      },
      { $lookup: { from: RESIDENCIES, pipeline: verified, as: "residencies" } },
    ])
    .toArray();
  const [building] = found?.buildings ?? [];
  const [residency] = found?.residencies ?? [];
  return {
    verified: residency !== undefined,
    buildingId: building?._id ?? null,
    timeZone: building?.timeZone ?? null,
    businessHours: building ? (building.businessHours ?? DEFAULT_HOURS) : null,
    relation: residency?.relation ?? null,
  };
});
