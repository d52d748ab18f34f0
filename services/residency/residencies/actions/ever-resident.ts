import { implement } from "#shared/domain/implement";
import { residencies } from "../../repository.ts";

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
