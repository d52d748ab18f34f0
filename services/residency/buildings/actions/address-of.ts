import { implement } from "#shared/domain/implement";
import { findBuilding } from "../../repository.ts";

export const addressOf = implement(
  "residency.addressOf",
  async ({ params: { buildingId }, store }) => {
    const { name, address, timeZone } = await findBuilding(store.db, buildingId);
    return { name, address, timeZone };
  },
);
