/** What other services ask about residents. */
import { implement } from "#shared/domain/implement";
import type { ResidencyDoc } from "../../model.ts";
import { findBuilding, residencies } from "../../repository.ts";
import { verifiedSince } from "../stay.ts";

/** A withdrawn claim is `ended` too, but has no method of verification. */
export const everResident = implement(
  "residency.everResident",
  async ({ params: { buildingId, userIds }, store: { db } }) => ({
    userIds: await residencies(db).distinct("userId", {
      buildingId,
      userId: { $in: userIds },
      method: { $ne: null },
    }),
  }),
);

export const homes = implement("residency.homes", async ({ params, store }) => {
  const found = await residencies(store.db)
    .find({ ...params, status: "verified" })
    .sort({ _id: 1 })
    .toArray();
  return { unitIds: found.map(({ unitId }) => unitId) };
});

export const ownersOf = implement(
  "residency.ownersOf",
  async ({ params: { buildingId }, store: { db } }) => {
    const owning = {
      buildingId,
      status: "verified" as const,
      relation: "owner" as const,
    };
    const found = await residencies(db)
      .find(owning, { projection: { userId: 1 } })
      .toArray();
    return { userIds: [...new Set(found.map(({ userId }) => userId))] };
  },
);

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
