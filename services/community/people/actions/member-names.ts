import { implement } from "#shared/domain/implement";
import { people } from "../../repository.ts";

export const memberNames = implement(
  "community.memberNames",
  async ({ params: { buildingId }, store: { db } }) => ({
    names: await people(db).distinct("displayName", {
      $or: [{ "residencies.buildingId": buildingId }, { "roles.buildingId": buildingId }],
    }),
  }),
);
