import { implement } from "#shared/domain/implement";
import type { ResidencyDoc } from "../../model.ts";
import { findBuilding, residencies } from "../../repository.ts";
import { verifiedSince } from "../stay.ts";

export const residentSince = implement(
  "residency.residentSince",
  async ({ params: { userIds }, store: { db } }) => {
    const found = await residencies(db)
      .find({ userId: { $in: userIds }, status: "verified" })
      .toArray();
    const homeOf = async (residency: ResidencyDoc) => {
      const { userId, buildingId, unitId, verifiedAt } = residency;
      const since =
        verifiedAt ??
        verifiedSince(residency, (await findBuilding(db, buildingId)).timeZone);
      return { userId, buildingId, unitId, since: since.toISOString() };
    };
    return { homes: await Promise.all(found.map(homeOf)) };
  },
);
