import type { Migration } from "#backbone/support";
import { sagas } from "./saga-state.ts";

/** Ends the sagas that an earlier release has left waiting for a refund, because billing lists missing and failed refunds. */
export const closeRefundWaits: Migration = async (db) => {
  await sagas(db).updateMany(
    { until: { $gt: new Date(0) }, "waitsFor.for": "the refund" },
    { $set: { waitsFor: null, until: null } },
  );
};
