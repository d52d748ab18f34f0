import { implement } from "#shared/domain/implement";
import { residencies } from "../../repository.ts";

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
