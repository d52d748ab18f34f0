import { implement } from "#shared/domain/implement";
import { buildStaffScope } from "../scope.ts";
import { countActiveByBuilding } from "../totals.ts";

export const countActive = implement(
  "tickets.countActive",
  async ({ params: { buildingIds }, store: { db }, now }) => {
    const getTotals = await countActiveByBuilding(db, buildStaffScope(buildingIds), now);
    return {
      items: buildingIds.map((buildingId) => {
        const { total, overdue, unassigned, byPriority } = getTotals(buildingId);
        return { open: total, overdue, unassigned, urgent: byPriority.urgent ?? 0 };
      }),
    };
  },
);
