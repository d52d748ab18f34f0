import type { HandlersOf } from "#backbone";
import { REASONS } from "#shared/reasons";
import { endAffairs, PRIVATE } from "../leaving.ts";
import { jobs, quotes } from "../repository.ts";

export const onResidentUnverified = {
  /**
   * Cancels work that has not begun for somebody who has moved out, unless they still live in another unit of the
   * building.
   */
  "resident.unverified": {
    handle: async ({ payload }, tx, { call }) => {
      const { userId, unitId, buildingId, reason } = payload;
      // A rejected claim had no jobs.
      if (reason === "rejected") return;
      const own = { customerId: userId, unitId, buildingId, ...PRIVATE };
      const { unitIds } = await call("residency.homes", { userId, buildingId });
      // A late event: the person lives there again.
      if (unitIds.includes(unitId)) return;
      const [other] = unitIds;
      if (other === undefined)
        return endAffairs(tx, "customer", own, REASONS.customerMovedOut);
      await quotes(tx).updateMany(own, { $set: { unitId: other } });
      await jobs(tx).updateMany(own, { $set: { unitId: other } });
    },
    batch: false,
  },
} satisfies HandlersOf<"marketplace">;
