import type { HandlersOf } from "#backbone";
import { REASONS } from "#shared/reasons";
import { cancelMatchingBookings } from "../bookings/cancel-all.ts";
import { bookings } from "../repository.ts";
import { endWaitingEntries } from "../waiting/offers.ts";

export const onResidentUnverified = {
  /** Cancels the future bookings of somebody who has moved out, unless they still live in another unit of the building. */
  "resident.unverified": {
    handle: async ({ payload }, tx, { call }) => {
      const { userId, unitId, buildingId, reason } = payload;
      // The reason `rejected` means that the person's application to be verified as a resident was refused. They could
      // never book, so there is nothing to cancel.
      if (reason === "rejected") return;
      // A deleted user is left to the handler of `user.deleted`, even if that event arrives later. That handler cancels
      // the bookings without naming the person in its events.
      if (!(await call("iam.userExists", { userId })).exists) return;
      const futureFilter = { userId, unitId, from: { $gt: tx.now } };
      const { unitIds } = await call("residency.homes", { userId, buildingId });
      // The event is outdated if the person lives in the unit again, so their bookings stay.
      if (unitIds.includes(unitId)) return;
      const [otherUnitId] = unitIds;
      if (otherUnitId === undefined) {
        await cancelMatchingBookings(tx, futureFilter, REASONS.residencyEnded);
        await endWaitingEntries(tx, { userId, buildingId });
      } else
        await bookings(tx).updateMany(futureFilter, { $set: { unitId: otherUnitId } });
    },
    batch: false,
  },
} satisfies HandlersOf<"booking">;
