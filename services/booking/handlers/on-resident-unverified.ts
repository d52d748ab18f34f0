import type { HandlersOf } from "#backbone";
import { REASONS } from "#shared/reasons";
import { cancelAll } from "../bookings/cancel-all.ts";
import { bookings } from "../repository.ts";
import { waitNoMore } from "../waiting/offers.ts";

export const onResidentUnverified = {
  /** Cancels the future bookings of somebody who has moved out, unless they still live in another unit of the building. */
  "resident.unverified": {
    handle: async ({ payload }, tx, { call }) => {
      const { userId, unitId, buildingId, reason } = payload;
      // A rejected claim had no bookings.
      if (reason === "rejected") return;
      // A deletion is handled by its own event, which cancels everything without naming the person and may arrive later.
      if (!(await call("iam.userExists", { userId })).exists) return;
      const toCome = { userId, unitId, from: { $gt: tx.now } };
      const { unitIds } = await call("residency.homes", { userId, buildingId });
      // A late event: the person lives there again.
      if (unitIds.includes(unitId)) return;
      const [other] = unitIds;
      if (other === undefined) {
        await cancelAll(tx, toCome, REASONS.residencyEnded);
        await waitNoMore(tx, { userId, buildingId });
      } else await bookings(tx).updateMany(toCome, { $set: { unitId: other } });
    },
    batch: false,
  },
} satisfies HandlersOf<"booking">;
