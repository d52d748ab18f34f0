import { DEFAULT_HOURS } from "#shared/business-time";
import { implement } from "#shared/domain/implement";
import { findBuilding } from "../../repository.ts";

export const hoursOf = implement(
  "residency.hoursOf",
  async ({ params: { buildingId }, store }) => {
    const { timeZone, businessHours = DEFAULT_HOURS } = await findBuilding(
      store.db,
      buildingId,
    );
    return { timeZone, businessHours };
  },
);
