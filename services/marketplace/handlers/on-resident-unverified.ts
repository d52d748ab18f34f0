import type { HandlersOf } from "#backbone";
import { REASONS } from "#shared/reasons";
import { cancelOpenOrders, PRIVATE_ORDERS } from "../leaving.ts";
import { jobs, quotes } from "../repository.ts";

export const onResidentUnverified = {
  /**
   * When a resident moves out, cancels their open quotes and their jobs that have not begun. If the resident still
   * lives in another unit of the building, the quotes and jobs move to that unit instead. Orders that they placed for
   * the building are not affected.
   */
  "resident.unverified": {
    handle: async ({ payload }, tx, { call }) => {
      const { userId, unitId, buildingId, reason } = payload;
      // A person whose residency was rejected has never been a resident, and so has no quotes or jobs.
      if (reason === "rejected") return;
      const ordersOfUnit = { customerId: userId, unitId, buildingId, ...PRIVATE_ORDERS };
      const { unitIds } = await call("residency.homes", { userId, buildingId });
      // The event is out of date if the person lives in the unit again.
      if (unitIds.includes(unitId)) return;
      const [otherUnitId] = unitIds;
      if (otherUnitId === undefined)
        return cancelOpenOrders(tx, "customer", ordersOfUnit, REASONS.customerMovedOut);
      await quotes(tx).updateMany(ordersOfUnit, { $set: { unitId: otherUnitId } });
      await jobs(tx).updateMany(ordersOfUnit, { $set: { unitId: otherUnitId } });
    },
    batch: false,
  },
} satisfies HandlersOf<"marketplace">;
